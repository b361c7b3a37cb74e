severity: warning
meaning: harm
confidence: medium
for: { misfit: misfit }
when: misfit.step != ""
say: >-
  after step {{misfit.step}}, the kubelet rejects {{plural(misfit.pods, "pod")}} of {{misfit.workload}}: label
  {{misfit.label}} is missing on {{misfit.node}}
identity: '{{plural(misfit.pods, "pod")}} {{misfit.workload}} {{misfit.label}} ({{misfit.node}}), {{misfit.step}}'
blame:
  misfit: 'selects a label that its node lacks'
why: |
  A restarted kubelet rejects pods whose node selector no longer matches. The scheduler checks labels once, but the
  kubelet checks them at every start. Mismatched pods fail with MatchNodeSelector (NodeAffinity in later versions). A
  label removed earlier, manually or by an upgrade, can therefore break pods on many nodes at once. Replacement pods
  need a node that has the label.
fix: |
  Before restarting kubelets, compare each nodeSelector with the labels of the nodes in use. Restore missing labels, or
  update the selector and wait for the rollout.
unless: |
  The node labels are unknown, or the plan restarts no kubelet.
sources:
  - https://mp.weixin.qq.com/s/_Vr29XjMwUFitti4Xh0DAw
  - https://github.com/kubernetes/kubernetes/pull/96810
