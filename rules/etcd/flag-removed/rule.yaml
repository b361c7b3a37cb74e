severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, etcd: etcd }
when: >-
  upgrade.component == "etcd" && size(removedFlags("etcd", upgrade.to, etcd.flags)) > 0
say: >-
  etcd {{upgrade.to}} does not start with --{{removedFlags("etcd", upgrade.to, etcd.flags).join(", --")}}
identity: '{{upgrade.to}} --{{removedFlags("etcd", upgrade.to, etcd.flags).join(", --")}}'
blame:
  etcd.flags: 'removed flag'
  upgrade: 'upgrades to {{upgrade.to}}'
why: |
  etcd uses a flag that the new version removed. The first upgraded member exits immediately. Version 3.5 removed
  --debug, --log-output and --log-package-levels. Version 3.6 removed --enable-v2 and the proxy flags. Version 3.7
  removed --discovery, --discovery-proxy and all --experimental- flags. For etcd before 3.6, kubeadm sets two of these:
  --experimental-initial-corrupt-check and --experimental-watch-progress-notify-interval.
fix: |
  Remove the flag from each member's manifest, or use its replacement: --log-level=debug, --log-outputs,
  --feature-gates=InitialCorruptCheck=true or --watch-progress-notify-interval.
unless: |
  kubeadm upgrades the whole cluster and regenerates the manifests.
sources:
  - https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md
  - https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.6.md
  - https://github.com/etcd-io/etcd/pull/19959
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.36.md
