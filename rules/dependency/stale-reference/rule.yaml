severity: >-
  ref.hasAlternative ? "info" : ref.kind == "address" && ref.basis == "stated" && ref.change == "removes" && ref.when ==
  "run" && !ref.mayBeUpdated ? "error" : "warning"
meaning: harm
confidence: medium
for: { ref: staleReference }
when: ref.step != ""
say: >-
  the plan {{ref.change == "moves" ? "changes the address of" : ref.change == "rejoins" ? "recreates the Node of" :
  ref.change}} {{ref.subject}}, but {{ref.by}} {{ref.kind == "policy" ? "is limited to" : ref.kind == "label" ? "needs
  the node label" : "still names"}} {{ref.names}} ({{ref.via}}): {{ref.hasAlternative ? "the entry is obsolete" :
  ref.kind == "policy" ? "traffic is denied as soon as it uses a new address" : ref.kind == "label" ? "its next pod stays
  Pending unless a new node gets that label" : (ref.when == "join" ? "the next join" : ref.when == "start" ? "its next
  start" : ref.when == "stop" ? "its next shutdown" : "its connection") + (ref.basis == "inferred" ? " may fail" : "
  fails") + (ref.when == "run" ? " at once" : "") + (ref.change == "replaces" ? " if the new node has another address" :
  "") + (ref.basis == "inferred" ? " (inferred from the value)" : "")}}
identity: '{{ref.step}} {{ref.kind}} {{ref.by}} {{ref.via}}'
why: |
  The plan gives up a node or an address that something still names. Kubernetes does not update such references.
  Variables, arguments, volume sources and kubeconfigs fail as soon as they are used. kubeadm-config and cluster-info
  are needed only when a node joins, and a node label only when a pod is scheduled, so those fail long after the change.
  A NetworkPolicy that lists the API servers' addresses denies connections to their successors.
fix: |
  Update the reference before the step. Prefer something that outlives a node: a Service, a load balancer, a DNS name,
  an ipBlock for the nodes' subnet, or a label that the kubelet sets with --node-labels.
unless: |
  A reference that is only inferred from a matching value is a warning. So is one to a replaced node, which may keep its
  address, and one that a step that is not simulated may update. A list that still has a valid entry is informational.
  Addresses in Secrets and in files on the nodes are not seen.
sources:
  - https://github.com/kubernetes-sigs/kubespray/pull/10808
  - https://github.com/open-telemetry/opentelemetry-operator/issues/5558
  - https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/discovery/discovery.go
