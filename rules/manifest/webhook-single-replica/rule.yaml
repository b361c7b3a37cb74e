severity: 'webhook.replicas == 1 && !webhook.blocksPods ? "warning" : "error"'
meaning: harm
confidence: high
for: { webhook: manifestWebhook }
when: webhook.failsClosed && (webhook.serviceDeleted || webhook.replicas in [0, 1])
say: >-
  webhook {{webhook.name}} fails closed, and {{webhook.serviceDeleted ? "Service " + webhook.service + " is deleted" :
  webhook.backend + (webhook.replicas == 1 ? " has one replica" : " has no replicas")}}: {{webhook.blocksPods ?
  "pods cannot be created" : "matching requests are rejected"}}{{webhook.replicas == 1 ? " while it is down" : ""}}
identity: '{{webhook.name}} {{webhook.service}}{{webhook.serviceDeleted ? " deleted" : ""}}'
blame:
  webhook.failsClosed: fails closed
  webhook.replicas: '{{webhook.serviceDeleted ? "loses its Service" : "serves the webhook"}}'
why: |
  An admission webhook fails closed and has a single replica. While that pod is evicted or its node is down, the API server
  rejects every matching request. This is a warning if the webhook does not intercept pod creation.
fix: |
  Set failurePolicy: Ignore, or, if the webhook supports several replicas, run two with a PodDisruptionBudget.
unless: |
  The number of replicas behind its Service is unknown.
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
