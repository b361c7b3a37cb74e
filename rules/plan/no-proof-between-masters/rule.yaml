severity: warning
meaning: advice
confidence: high
for: { stop: stop }
when: >-
  !stop.proved && stop.action in ["reboot", "shutdown", "disconnect", "replace", "remove"]
say: >-
  step {{stop.step}} {{stop.action == "disconnect" ? "cuts off" : "stops"}}
  {{stop.node}} without checking that the control plane has recovered
identity: '{{stop.step}} {{stop.node}}'
blame:
  stop: 'no health check since the previous stop'
explains: [etcd-no-quorum, api-unavailable]
why: |
  The plan has no health check between control-plane nodes. A node can be Ready while its etcd member is still catching
  up or has failed to start. Stopping a second member then loses quorum. Testing on a single node does not reveal this.
fix: |
  Add gate: etcd-healthy (`etcdctl endpoint health --cluster`) or your own check command between the nodes.
unless: |
  An etcd-healthy gate, an apiserver-ready gate or any command runs between the stops.
sources:
  - https://github.com/openshift/cluster-etcd-operator/pull/1663
  - https://etcd.io/docs/v3.5/op-guide/failures/
