cluster: k3s
fault: "The per-server function is started in the background, so all three servers are taken out of HAProxy and restarted at the same time. The API is unreachable and etcd loses quorum until they return."
reportedBy: [outage/api-unavailable, outage/etcd-no-quorum]
