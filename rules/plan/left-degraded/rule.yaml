severity: 'leftover.loss == "function" && leftover.kind == "stopped" ? "error" : "warning"'
meaning: harm
confidence: high
for: { leftover: leftover }
when: leftover.loss != "" && !leftover.causesOutage
say: 'the plan leaves {{leftover.state}}: {{leftover.effect}}'
identity: '{{leftover.kind}} {{leftover.subject}} {{leftover.loss}}'
blame:
  leftover: 'still in effect when the plan ends'
why: |
  A function, redundancy or most of the capacity is gone after the plan. Nothing may need it while the plan runs, so no
  check fails. Without a scheduler, for example, all pods keep running, and the next new pod stays Pending.
fix: |
  Add a step that reverts the change. If the change is meant to stay, accept this finding with a reason.
unless: |
  An outage that never ends is reported for the same step. Whatever runs on a host that the plan shuts down or removes
  does not count, and neither does the kubelet, runtime or kube-proxy of a node that stays drained. A single
  cordoned node does not count, nor does a whole pool that is only drained.
sources:
  - https://kubernetes.io/docs/concepts/architecture/#control-plane-components
  - https://etcd.io/docs/v3.5/faq/#why-an-odd-number-of-cluster-members
