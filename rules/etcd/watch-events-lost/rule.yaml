severity: info
meaning: harm
confidence: high
for: { etcd: etcd, stop: stop }
when: >-
  affected("etcdWatchEventLost", etcd.version)
say: >-
  etcd {{etcd.version}} can drop watch events if an API server restarts during compaction
identity: '{{etcd.version}}'
blame:
  etcd.version: "fixed in 3.4.31 and 3.5.13"
  stop: 'reopens its watches'
why: |
  A watch opened during etcd compaction can miss events. A restarted API server opens watches for all resources at once.
  If it misses an event, it serves a stale object until that object changes again.
fix: |
  Upgrade etcd first. If clients disagree about an object after the maintenance, restart the API servers one by
  one.
unless: |
  Plans that stop no API server.
sources:
  - https://github.com/etcd-io/etcd/pull/17610
  - https://github.com/etcd-io/etcd/pull/17612
  - https://github.com/etcd-io/etcd/issues/17529
