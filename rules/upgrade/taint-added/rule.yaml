severity: warning
meaning: harm
confidence: high
for: { taint: newTaint, workload: workload }
when: >-
  (!has(taint.applies) || taint.applies) && taint.former in workload.tolerates && !(taint.taint in workload.tolerates) &&
  !("*" in workload.tolerates) && workload.onControlPlane
say: >-
  step {{taint.step}} adds taint {{taint.taint}} ({{taint.by}} v{{taint.version}} and later), but {{workload.name}}
  tolerates only {{taint.former}}
identity: '{{taint.step}} {{taint.taint}} ({{taint.by}} v{{taint.version}} {{workload.name}} {{taint.former}}'
blame:
  workload.tolerates: 'does not tolerate the new taint'
  taint: "adds {{taint.taint}}"
since: "1.24.0"
until: not a defect
why: |
  An upgrade adds a taint that existing pods do not tolerate. kubeadm 1.24 adds
  node-role.kubernetes.io/control-plane:NoSchedule to control-plane nodes tainted with node-role.kubernetes.io/master.
  Running pods stay. Pods recreated after a drain, crash or rollout move to other nodes, or stay Pending if none is
  eligible.
fix: |
  Tolerate both taints before the upgrade: add node-role.kubernetes.io/control-plane with the effect NoSchedule.
unless: |
  The nodes lack the old taint, the installer is not kubeadm, or the pods run on other nodes.
sources:
  - https://github.com/kubernetes/kubernetes/pull/107533
  - https://github.com/kubernetes/kubernetes/pull/109840
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.24.md
