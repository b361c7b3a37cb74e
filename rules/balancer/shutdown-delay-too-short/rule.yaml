severity: warning
meaning: harm
confidence: high
for: { balancer: balancer, stop: stop, component: component }
when: >-
  stop.balancer == balancer.name && !stop.mayBeAbrupt && component.component == "kube-apiserver" &&
  flag(component.flags, "shutdown-delay-duration") != "" && seconds(flag(component.flags,
  "shutdown-delay-duration")) < balancer.refusal
say: >-
  kube-apiserver delays shutdown by {{flag(component.flags, "shutdown-delay-duration")}}, but {{balancer.name}} needs up
  to {{balancer.refusal}}s to mark it down
identity: 'kube-apiserver {{flag(component.flags, "shutdown-delay-duration")}} {{balancer.name}} {{balancer.refusal}}'
blame:
  component.flags: "waits {{flag(component.flags, 'shutdown-delay-duration')}}"
  balancer.refusal: 'needs {{balancer.refusal}}s'
  stop: "stopped here"
explains: [api-unavailable]
why: |
  The API server shutdown delay is too short for the load balancer. During --shutdown-delay-duration, the server keeps
  serving while /readyz fails. If the port closes before the member is marked down, every restart causes refused
  connections.
fix: |
  Set --shutdown-delay-duration to at least the health check's detection time. Set the termination grace period higher
  still.
unless: |
  The flag is unset, which is the default and means that no delay was intended.
sources:
  - https://github.com/kubernetes/kubernetes/pull/74416
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
