severity: warning
meaning: advice
confidence: high
for: { added: step, removed: step, node: node }
when: >-
  added.action == "etcd-member" && added.operation == "add" && removed.action == "etcd-member" && removed.operation
  == "remove" && removed.at > added.at && node.name in removed.nodes && !node.ready
say: >-
  step {{added.id}} adds an etcd member before the dead member on {{node.name}} is removed, putting quorum at risk
identity: '{{added.id}} {{node.name}}'
blame:
  added: "added while a dead member still counts"
  node.ready: "not Ready"
why: |
  An etcd member is added before the dead one is removed. With one of three members dead, adding a fourth raises quorum
  to three. If the new member fails to start, the cluster has no quorum and cannot undo the change. Before 3.5.30 and
  3.6.11, etcd rejects the addition with "unhealthy cluster" unless --strict-reconfig-check is disabled.
fix: |
  Remove the dead member first, then add the new one as a learner and promote it.
unless: |
  The old member is healthy, in which case it can stay until the new one has joined.
sources:
  - https://github.com/etcd-io/etcd/issues/21640
  - https://etcd.io/docs/v3.5/faq/#should-i-add-a-member-before-removing-an-unhealthy-member
