cluster: kubeadm
fault: "The kube-proxy ConfigMap is replaced with one that has only config.conf, which drops kubeconfig.conf. Every restarted kube-proxy pod crashes, so Service rules go stale on those nodes and the rollout does not finish."
reportedBy: [outage/service-routing-stale, plan/gate-never-holds]
