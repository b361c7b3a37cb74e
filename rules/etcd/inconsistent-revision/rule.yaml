severity: warning
meaning: harm
confidence: high
for: { etcd: etcd, stop: stop }
when: >-
  stop.action != "disconnect" &&
  affected("etcdInconsistentRevision", etcd.version) && etcd.topology == "stacked" && stop.mayBeAbrupt
say: >-
  step {{stop.step}} {{has(stop.mode) ? "stops" : "may stop"}} {{stop.node}} abruptly, which can leave etcd
  {{etcd.version}} with inconsistent data
identity: '{{etcd.version}} {{stop.step}} {{has(stop.mode) ? "stops" : "may stop"}} {{stop.node}}'
blame:
  stop: "{{has(stop.mode) ? 'etcd is killed here' : 'etcd may be killed here'}}"
  etcd.version: "fixed in 3.5.3"
why: |
  Killing etcd 3.5.0 to 3.5.2 under load can corrupt its data. The consistent index and the data are written separately.
  A member killed between the writes repeats or skips entries. No error is reported, and API responses depend on which
  member serves them.
fix: |
  Upgrade to the latest etcd 3.5 first, or use mode: graceful. If a member was killed, run
  `etcdctl endpoint hashkv --cluster` and compare the hashes before continuing.
unless: |
  etcd stops gracefully, or runs on separate hosts that the plan does not touch.
sources:
  - https://github.com/etcd-io/etcd/pull/13908
  - https://github.com/etcd-io/etcd/pull/13933
  - https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md
