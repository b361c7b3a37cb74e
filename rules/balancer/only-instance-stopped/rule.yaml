severity: error
meaning: harm
confidence: medium
for: { balancer: balancer, step: step }
when: >-
  step.action in ["reboot", "shutdown", "disconnect", "replace", "remove"] && has(balancer.hosts) && size(balancer.hosts) > 0 &&
  balancer.hosts.all(host, host in step.nodes)
say: >-
  step {{step.id}} stops every host of load balancer {{balancer.name}}, making the API unreachable
identity: '{{step.id}} {{balancer.name}}'
blame:
  step: 'stops every host of {{balancer.name}}'
  balancer.hosts: 'runs only on these hosts'
fixFirst: true
explains: [api-unavailable, service-routing-stale, node-not-ready, pod-eviction]
why: |
  The plan stops every instance of the API load balancer. Kubelets, controllers and users connect through its address,
  so they cannot reach even healthy API servers. When it returns, all watches reconnect at once.
fix: |
  Run a second instance (keepalived, kube-vip, or a standby unit) and fail over first. With a single instance, announce
  the API downtime and make no other changes during it.
unless: |
  The inventory does not list the load balancer's hosts. This is not reported as missing data.
sources:
  - https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md
