severity: warning
meaning: harm
confidence: medium
for: { balancer: balancer, stop: stop, client: client }
when: >-
  stop.balancer == balancer.name && client.balancer == balancer.name && client.component in stop.leavesDead &&
  balancer.closesOnMarkDown && client.healthCheck == false && stop.downtime < balancer.detection
say: >-
  {{stop.node}} may return in {{stop.downtime}}s, before {{balancer.name}} marks it down ({{balancer.detection}}s),
  leaving dead connections open
identity: '{{stop.node}} {{stop.downtime}} {{balancer.name}} ({{balancer.detection}}'
blame:
  stop: 'returns within {{stop.downtime}}s'
  balancer.detection: 'takes {{balancer.detection}}s to detect a failure'
  client.version: 'cannot detect a dead connection'
explains: [service-routing-stale, dns-resolution, service-unreachable, client-stale, node-not-ready, pod-eviction]
why: |
  A host restarts before the load balancer detects the failure. The member is never marked down, so the load balancer
  keeps connections that the host has lost. A watch client without its own health check waits indefinitely. This was
  measured with HAProxy 2.6.
fix:
  - when: stop.action != "disconnect"
    say: 'Stop kube-apiserver first (mode: graceful).'
  - Or restart the clients afterwards. A faster health check also helps but is more likely to flap.
unless: |
  Clients have the HTTP/2 health check (Kubernetes 1.18.18, 1.19.5, 1.20 and later).
sources:
  - https://github.com/kubernetes/kubernetes/issues/107266
  - https://docs.haproxy.org/2.6/configuration.html#5.2-inter
  - https://my.f5.com/manage/s/article/K15095
