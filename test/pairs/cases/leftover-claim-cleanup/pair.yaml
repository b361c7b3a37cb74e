cluster: kubeadm
fault: "The claims are deleted by the label app=ledger, which also matches the three live ones. They hang in Terminating and are removed, with the ledger's data, as soon as their pods next restart."
reportedBy: [manifest/data-deleted, outage/irreversible-loss]
