severity: 'stop.mayBeAbrupt && has(stop.mode) && !(client.component in stop.thenRestarted) ? "error" : "warning"'
meaning: harm
confidence: high
for: { balancer: balancer, stop: stop, client: client }
when: >-
  stop.balancer == balancer.name && client.balancer == balancer.name
  && client.component in stop.leavesDead && !balancer.passThrough && !balancer.closesOnMarkDown && client.healthCheck == false
say: >-
  {{balancer.name}} keeps dead connections open {{has(stop.mode) ? "when" : "if"}} an API server stops
  abruptly{{has(balancer.vendor) && balancer.vendor == "f5-bigip" ? " (F5 Action On Service Down)" : ""}}
identity: '{{balancer.name}} {{has(stop.mode) ? "without a FIN" : "in a way"}}:'
blame:
  balancer.closesOnMarkDown: '{{has(balancer.vendor) && balancer.vendor == "f5-bigip" ? "Action On Service Down is not Reject" : "keeps client connections open when a member goes down"}}{{balancer.byDefault ? " by default" : ""}}'
  stop: '{{has(stop.mode) ? "stops" : "may stop"}} without closing its connections'
  client.version: '{{client.component == "kubelet" && client.closesAll ? "reconnects only when its heartbeats fail" : "cannot detect a dead connection"}}'
explains: [service-routing-stale, dns-resolution, service-unreachable, client-stale, node-not-ready, pod-eviction]
why: |
  The load balancer keeps connections to a stopped API server open. It terminates TCP and keeps answering client
  keepalives, so an idle watch looks healthy. This affects F5 BIG-IP with Action On Service Down set to None, HAProxy
  without `on-marked-down shutdown-sessions`, and nginx stream. Clients without the HTTP/2 health check (before
  Kubernetes 1.18.18, 1.19.5 and 1.20.0) receive no updates until the load balancer's keepalive or idle timeout closes
  the connection. The default server-side keepalive is 30 minutes on F5 and off on HAProxy. A graceful stop sends a FIN,
  which closes the connection immediately.
fix:
  - when: balancer.vendor == "f5-bigip"
    say: >-
      On F5, set Action On Service Down to Reject (service-down-action reset, or serviceDownAction in an AS3
      declaration).
  - when: balancer.vendor == "haproxy"
    say: On HAProxy, set on-marked-down shutdown-sessions.
  - when: balancer.vendor in ["f5-bigip", "haproxy"]
    say: This also disconnects clients when a health check flaps.
  - when: stop.action != "disconnect"
    say: 'Or stop kube-apiserver before the host (mode: graceful).'
  - Or restart the clients after each stop.
unless: |
  Hosts stop gracefully, the load balancer forwards packets without terminating TCP, or clients have the HTTP/2 health
  check.
sources:
  - https://my.f5.com/manage/s/article/K15095
  - https://github.com/F5Networks/f5-appsvcs-extension/blob/main/schema/latest/as3-schema.json
  - https://docs.haproxy.org/2.6/configuration.html#5.2-on-marked-down
  - https://nginx.org/en/docs/stream/ngx_stream_proxy_module.html#proxy_timeout
  - https://github.com/kubernetes/kubernetes/issues/107266
  - https://github.com/kubernetes/kubernetes/pull/95981
