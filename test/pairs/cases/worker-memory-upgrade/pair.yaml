cluster: kubeadm
fault: "The worker-3 section drains worker-2 again but powers off worker-3. worker-3 goes down with its pods still on it, and worker-2 stays cordoned, so web and ledger pods are killed without eviction and receive traffic while dead."
reportedBy: [outage/service-unreachable, node/pods-killed-at-shutdown, plan/left-cordoned]
