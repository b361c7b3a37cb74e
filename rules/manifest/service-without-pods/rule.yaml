severity: 'service.backendState == "running" && service.snapshot ? "error" : "warning"'
meaning: harm
confidence: high
for: { service: manifestService }
when: '!service.served && service.backend != ""'
say: >-
  Service {{service.name}} has no pods left: {{service.backendState == "running" ? "its selector no longer matches " +
  service.backend : service.backend + (service.backendState == "stopped" ? " has no replicas" : " is deleted")}}
identity: '{{service.name}}'
why: |
  A change leaves a Service without pods. Every connection to the Service fails. This is a warning if its workload is deleted
  or scaled to zero, which is usually intended, and without a snapshot, since other pods may match.
fix: |
  Make the selector match the labels of the pod template, or delete the Service together with its workload.
unless: |
  The Service had no pods before the change.
sources:
  - https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
