severity: warning
meaning: harm
confidence: high
for: { host: host, check: healthCheck }
when: >-
  (host.action in ["reboot", "disconnect"] && host.outage > check.timeout || host.action == "shutdown" && !host.boots ||
  host.action == "replace" && check.startupTimeout > 0.0 && host.outage > check.startupTimeout) &&
  !("pauses-remediation" in host.effectsBefore)
say: >-
  MachineHealthCheck {{check.name}} replaces a node that step {{host.step}} {{host.action == "shutdown" ? "shuts down
  beyond its timeout" : "stops for " + string(int(host.outage / 60.0)) + " min (" + (host.action == "replace" ? "startup
  timeout: " + string(int(check.startupTimeout / 60.0)) : "timeout: " + string(int(check.timeout / 60.0))) + " min)"}}
identity: >-
  {{host.step}} {{host.action == "shutdown" ? "longer than" : string(int(host.outage / 60.0)) + " min, and"}} {{check.name}}
  {{host.action == "shutdown" ? "lets a node" : host.action == "replace" ? "gives a new " + string(int(check.startupTimeout / 60.0))
  + " min before" : "replaces the machine " + string(int(check.timeout / 60.0)) + " min"}}
blame:
  check.timeout: 'shorter than the planned downtime'
  host: 'exceeds the timeout'
why: |
  A MachineHealthCheck replaces nodes under maintenance. The machine and its disk are deleted while the plan waits for
  it to boot, and the plan does not cover the replacement. Remediation runs independently, so more than one batch of
  nodes can be down.
fix: |
  Pause the cluster (spec.paused) or annotate the machines (cluster.x-k8s.io/skip-remediation) for the window, as a command of
  the plan; or raise the timeout above the longest boot.
unless: |
  An earlier command pauses the cluster or annotates the machines. A MachineHealthCheck that selects other machines or
  has reached maxUnhealthy is harmless, but its selector is not evaluated.
sources:
  - https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/healthchecking
  - https://github.com/kubernetes-sigs/cluster-api/blob/main/docs/book/src/tasks/automated-machine-management/healthchecking.md
