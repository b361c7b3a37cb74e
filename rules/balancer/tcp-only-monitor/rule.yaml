severity: info
meaning: advice
confidence: high
for: { balancer: balancer, stop: stop }
when: >-
  stop.balancer == balancer.name && balancer.monitored && balancer.monitorType in ["tcp", "tcp-half-open",
  "tcp_half_open"] && balancer.expects == "" && stop.action != "remove"
say: >-
  {{balancer.name}} uses a TCP health check and sends clients to API servers that are not ready
identity: '{{balancer.name}}'
blame:
  balancer.monitorType: 'checks only the TCP port'
  stop: '{{stop.action == "shutdown" ? "stops here and is affected at its next start" : "restarts here"}}'
explains: [api-unavailable]
why: |
  A TCP health check cannot detect an unready API server. The port opens several seconds before caches and admission are
  ready, and stays open during shutdown. Clients sent to the server at those times receive errors.
fix:
  - Check /readyz over HTTPS and require status 200.
  - when: affected("readyzPanics", cluster.version)
    say: See balancer/readyz-panics for three older releases where this fails.
unless: |
  The TCP check validates a response, or the plan stops no API server.
sources:
  - https://kubernetes.io/docs/reference/using-api/health-checks/
  - https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md
