severity: info
meaning: advice
confidence: high
for: { plan: plan, component: component }
when: >-
  plan.touchesControlPlane && component.component == "kube-apiserver" && component.version.atLeast("1.20") &&
  affected("probesThrottled", component.version)
say: >-
  kube-apiserver {{component.version}} may throttle its own health probes and be restarted while other API servers are
  down
identity: 'kube-apiserver {{component.version}}'
blame:
  component.version: "fixed in 1.20.6"
why: |
  A busy API server can throttle its own health probes. API Priority and Fairness queues kubelet probes like other
  requests. While one control-plane node is down, the extra load can fail the probes of a healthy server. Its restart
  then shifts all load to the remaining one.
fix: |
  Upgrade the control plane to 1.20.6 or later first.
unless: |
  Before 1.20 Priority and Fairness is off by default.
sources:
  - https://github.com/kubernetes/kubernetes/pull/101112
  - https://github.com/kubernetes/kubernetes/pull/101113
  - https://github.com/kubernetes/kubernetes/pull/101114
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.20.md
