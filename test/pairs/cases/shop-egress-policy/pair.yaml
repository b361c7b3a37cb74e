cluster: rke2
fault: "The egress policy allows DNS only over TCP, so Canal drops the UDP queries of every pod in shop. Name resolution fails, and web, api and ledger can no longer find each other."
reportedBy: [outage/dns-resolution, outage/pod-network]
