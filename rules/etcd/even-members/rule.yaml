severity: 'etcd.left == 2 ? "warning" : "info"'
meaning: advice
confidence: high
for: { plan: plan, etcd: etcd }
when: >-
  (plan.touchesControlPlane || etcd.resized) && etcd.left > 0 && etcd.left % 2 == 0
say: >-
  {{etcd.resized ? "the plan leaves etcd with" : "the plan disrupts etcd, which has"}} {{etcd.left}} members: quorum is
  {{etcd.left / 2 + 1}}, so it tolerates no more failures than with {{etcd.left - 1}}
identity: >-
  {{etcd.resized ? "this plan " + string(etcd.left) + " members" : "etcd has " + string(etcd.left) + " members"}}: {{etcd.left == 2
  ? "both are" : string(etcd.left / 2 + 1) + " of them are"}} {{etcd.left - 1}} would{{etcd.resized ? "" : ", and this"}}
blame:
  etcd.left: '{{etcd.left}} members{{etcd.resized ? " after this step" : ""}}'
why: |
  etcd has an even number of members. Four members need three for quorum, so they tolerate one failure, just as three
  do, with one more member that can fail. Two members tolerate none: stopping either stops the API. Rolling maintenance
  uses up this margin.
fix: |
  Run three or five members. If the plan makes the count even, extend it until the count is odd. If it is already even,
  add or remove a member in a separate change while all are healthy.
unless: |
  The plan touches no control-plane node, or the count is even only temporarily.
sources:
  - https://etcd.io/docs/v3.5/faq/#why-an-odd-number-of-cluster-members
  - https://etcd.io/docs/v3.5/op-guide/failures/
