severity: warning
meaning: harm
confidence: high
for: { step: step, plan: plan, etcd: etcd }
when: >-
  step.action == "defrag" && plan.touchesControlPlane && (affected("etcdDefragCrash", etcd.version) ||
  affected("etcdDefragSnapshot", etcd.version))
say: >-
  step {{step.id}} defragments etcd {{etcd.version}} in a plan that also stops its hosts: {{affected("etcdDefragCrash",
  etcd.version) ? "a crash can leave revisions inconsistent" : "a member receiving a snapshot can be corrupted"}}
identity: '{{step.id}} {{etcd.version}} {{affected("etcdDefragCrash", etcd.version) ? "a crash" : "a member"}}'
blame:
  step: "defragments here"
  etcd.version: "{{affected('etcdDefragCrash', etcd.version) ? 'fixed in 3.5.6' : 'fixed in 3.4.38, 3.5.23 and 3.6.5'}}"
why: |
  Restarting etcd during defragmentation can corrupt data. Before 3.5.6, defragmentation saves the consistent index
  late. If the host stops or runs out of memory at that point, the member's revisions diverge permanently. Before
  3.4.38, 3.5.23 and 3.6.5, a returning member that receives a snapshot during defragmentation can mix old and new data.
fix: |
  Defragment one member at a time in a separate window, or upgrade etcd first.
unless: |
  The plan stops and restarts nothing on control-plane nodes.
sources:
  - https://github.com/etcd-io/etcd/pull/20659
  - https://github.com/etcd-io/etcd/pull/20653
  - https://github.com/etcd-io/etcd/pull/20650
  - https://github.com/etcd-io/etcd/pull/14733
  - https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md
