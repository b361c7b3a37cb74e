severity: error
meaning: harm
confidence: high
for: { balancer: balancer, stop: stop }
when: >-
  stop.balancer == balancer.name && !balancer.monitored && !balancer.passive && !stop.memberDisabled
say: >-
  {{balancer.name}} has no health check and keeps sending clients to {{stop.node}} while it is down
identity: '{{balancer.name}} {{stop.node}}'
blame:
  balancer.monitored: 'no health check'
  stop: "stopped here"
explains: [api-unavailable, service-routing-stale, dns-resolution, service-unreachable, client-stale, node-not-ready, pod-eviction]
why: |
  The load balancer has no health check. It treats every member as healthy, so new connections keep reaching the stopped
  API server and fail. Any action configured for a member that goes down never runs.
fix: |
  Add an HTTPS health check on /readyz, or disable each member before stopping it.
unless: |
  The load balancer retries refused connections on another member, or the plan disables the member first.
sources:
  - https://my.f5.com/manage/s/article/K15095
  - https://docs.haproxy.org/2.6/configuration.html#5.2-check
