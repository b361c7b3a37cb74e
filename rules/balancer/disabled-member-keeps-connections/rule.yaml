severity: warning
meaning: harm
confidence: medium
for: { stop: stop, balancer: balancer, client: client }
when: >-
  stop.takenOut && client.component in stop.leavesDead && stop.balancer == balancer.name && client.balancer == balancer.name &&
  !balancer.passThrough && client.healthCheck == false
say: >-
  disabling {{stop.node}} in {{balancer.name}} leaves its connections open: older clients hang after step {{stop.step}}
identity: '{{stop.node}} {{balancer.name}} {{stop.step}},'
blame:
  stop: 'stops with connections still open'
  client.version: 'cannot detect a dead connection'
explains: [service-routing-stale, dns-resolution, service-unreachable, client-stale, node-not-ready, pod-eviction]
why: |
  A disabled load balancer member keeps its existing connections. Disabling it or forcing it offline blocks only new
  connections. Watches last as long as their clients, so waiting does not drain them. When the host stops, the health
  check takes no action on the disabled member and the connections stay open.
fix:
  - Close the connections after disabling the member, with an lb-connections step.
  - when: balancer.vendor == "f5-bigip"
    say: On F5, that is tmsh delete sys connection ss-server-addr, followed by the member's address.
  - when: balancer.vendor == "haproxy"
    say: On HAProxy, that is shutdown sessions server.
  - when: stop.action != "disconnect"
    say: 'Or stop kube-apiserver first (mode: graceful).'
unless: |
  Clients have the HTTP/2 health check, the host stops gracefully, or the plan closes the connections.
sources:
  - https://github.com/kubernetes/kubernetes/issues/107266
  - https://docs.haproxy.org/2.8/management.html#9.3
  - https://docs.rackspace.com/reference/important-concepts-dlbv3
