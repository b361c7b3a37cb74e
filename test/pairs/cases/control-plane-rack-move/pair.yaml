cluster: kubeadm
fault: "cp-3 is shut down before cp-2 has been brought back. Two of the three etcd members are off together, so etcd loses quorum and the API is down during the move."
reportedBy: [outage/etcd-no-quorum]
