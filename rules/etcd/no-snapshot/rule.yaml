severity: 'cluster.nodes > 0 && cluster.controlPlaneNodes == 0 ? "info" : "warning"'
meaning: advice
confidence: high
for: { plan: plan, cluster: cluster }
when: >-
  plan.changesControlPlane && !plan.backedUp && !cluster.managed && cluster.keeper != "etcd-manager"
say: >-
  step {{plan.firstChange}} changes the control plane irreversibly without an etcd backup
identity: '{{plan.firstChange}}'
blame:
  plan.firstChange: 'first irreversible step'
why: |
  The plan makes an irreversible change without an etcd snapshot. Only a snapshot can undo a storage migration, a member
  removal or a restore. It must be taken before the change, stored on another host and tested.
fix:
  - when: '!(has(cluster.installer) && cluster.installer in ["k3s", "rke2"])'
    say: >-
      Add a backup step (etcdctl snapshot save), copy the file to another host, and verify it with etcdutl snapshot
      status.
  - when: has(cluster.installer) && cluster.installer == "rke2"
    say: Add a backup step (`rke2 etcd-snapshot save`), and copy the file to another host.
  - when: has(cluster.installer) && cluster.installer == "k3s"
    say: >-
      Add a backup step (`k3s etcd-snapshot save`), and copy the file to another host. For k3s with SQLite, stop the
      server and copy db and token from /var/lib/rancher/k3s/server.
unless: |
  A provider manages the control plane, or etcd-manager (kOps) backs it up every 15 minutes. The plan only reboots,
  restarts, drains or defragments, or it already runs a snapshot command. Snapshots inside your own scripts are not
  detected; declare them with action: backup. This is informational if no control-plane node is listed and
  controlPlane.managed is unset.
sources:
  - https://docs.k3s.io/datastore/backup-restore
  - https://etcd.io/docs/v3.5/op-guide/recovery/
  - https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#backing-up-an-etcd-cluster
  - https://github.com/kubernetes/kops/blob/master/docs/operations/etcd_backup_restore_encryption.md
