severity: warning
meaning: harm
confidence: high
for: { pods: unmanagedPods }
when: pods.force
say: >-
  step {{pods.step}} permanently deletes {{pods.names}}: no controller recreates {{pods.count == 1 ? "this pod" :
  "these pods"}}{{pods.forceAssumed ? " (--force is assumed)" : ""}}
identity: '{{pods.step}} {{pods.names}}'
blame:
  pods.step: 'deletes pods without a controller'
  pods.names: 'has no controller'
why: |
  A drain permanently deletes pods that have no controller. With --force, kubectl evicts them like any other pod, and
  nothing creates a replacement. A drain step without flags is assumed to use --force, because it would fail otherwise.
fix: |
  Run the pod under a Deployment, StatefulSet or Job. Or save its manifest and create it again after the drain.
unless: |
  The pod is disposable, or something else recreates it: set `recreated: true` on its workload in the inventory.
sources:
  - https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/kubectl/pkg/drain/filters.go
