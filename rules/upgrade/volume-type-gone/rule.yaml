severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, workload: reachedWorkload }
when: >-
  workload.step == upgrade.planStep && "kubelet" in upgrade.reaches && has(workload.volumes) && size(removedVolumes(upgrade.to, workload.volumes)) >
  size(removedVolumes(upgrade.from, workload.volumes))
say: >-
  pods of {{workload.name}} cannot start: kubelet {{upgrade.to}} does not support {{removedVolumes(upgrade.to,
  workload.volumes).join(", ")}} volumes
identity: '{{upgrade.to}} {{removedVolumes(upgrade.to, workload.volumes).join(", ")}}: {{workload.name}}'
blame:
  workload.volumes: 'unsupported volume type'
  upgrade: 'upgrades to {{upgrade.to}}'
why: |
  A pod uses a volume type that the new kubelet does not support. glusterfs was removed in 1.26, and cephfs and rbd in
  1.31. gitRepo is disabled since 1.33. Running pods continue, but new pods on upgraded nodes wait indefinitely for the
  volume.
fix: |
  Migrate the data to a CSI driver and mount it through a PersistentVolumeClaim before upgrading any kubelet.
unless: |
  Volumes behind a PersistentVolumeClaim are checked by upgrade/platform-change.
sources:
  - https://github.com/kubernetes/kubernetes/pull/112015
  - https://github.com/kubernetes/kubernetes/pull/124544
  - https://github.com/kubernetes/kubernetes/pull/124546
  - https://github.com/kubernetes/kubernetes/pull/129923
  - https://github.com/kubernetes/kubernetes/pull/136400
