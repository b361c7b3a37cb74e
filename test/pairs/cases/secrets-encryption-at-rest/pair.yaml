cluster: kubeadm
fault: "A new encryption key is generated for every node, so each API server writes Secrets that the other two cannot decrypt. After the rewrite, reading Secrets fails on two of the three API servers."
reportedBy: [outage/data-unavailable, outage/irreversible-loss]
