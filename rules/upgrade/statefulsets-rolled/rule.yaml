severity: warning
meaning: harm
confidence: high
for: { upgrade: upgrade, workload: workload }
when: >-
  "kube-controller-manager" in upgrade.reaches && upgrade.from.olderThan("1.34") && affected("statefulSetRollout",
  upgrade.to) && workload.kind == "StatefulSet"
say: >-
  kube-controller-manager {{upgrade.to}} triggers an unintended rolling restart of {{workload.name}}
identity: 'kube-controller-manager {{upgrade.to}} {{workload.name}}'
blame:
  upgrade: "fixed in 1.34.2"
  workload: 'restarted although unchanged'
why: |
  The upgrade restarts every StatefulSet. Versions 1.34.0 and 1.34.1 serialize revisions differently and treat existing
  StatefulSets as changed. All databases and queues start a rolling update during the control-plane maintenance.
fix: |
  Upgrade to 1.34.2 or later instead.
unless: |
  StatefulSets with updateStrategy OnDelete or a partition that covers all pods.
sources:
  - https://github.com/kubernetes/kubernetes/issues/134773
  - https://github.com/kubernetes/kubernetes/pull/135017
  - https://github.com/kubernetes/kubernetes/pull/135087
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.34.md
