cluster: external-etcd
fault: "The play runs with serial: 2, so etcd-1 and etcd-2 are stopped together while their data is copied. etcd loses quorum and the Kubernetes API fails until they start again."
reportedBy: [outage/etcd-no-quorum]
