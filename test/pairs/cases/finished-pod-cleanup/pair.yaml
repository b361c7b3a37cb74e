cluster: kubeadm
fault: "The delete command uses --all instead of the phase selector that the report used. Every running pod in shop and logging is deleted at once, bypassing the budgets, so web, api and ledger go down."
reportedBy: [outage/service-unreachable, workload/all-replicas-at-once]
