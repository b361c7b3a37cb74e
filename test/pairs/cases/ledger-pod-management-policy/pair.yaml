cluster: kubeadm
fault: "The StatefulSet is deleted with foreground cascading instead of orphaning its pods. All three ledger pods terminate together, and the ledger service is down until the new StatefulSet has started them again."
reportedBy: [outage/service-unreachable, workload/all-replicas-at-once]
