cluster: kubeadm
fault: "Swap is turned on without setting failSwapOn to false, so the kubelet on worker-1 refuses to start after its restart. The node stays NotReady and cordoned, and the play stops there."
reportedBy: [node/swap-at-boot, plan/gate-never-holds, outage/node-not-ready]
