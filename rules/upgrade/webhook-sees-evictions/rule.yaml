severity: info
meaning: doubt
confidence: medium
for: { webhook: upgradeWebhook }
when: webhook.stopsEvictions
say: >-
  webhook {{webhook.name}} {{webhook.conditional ? "may see" : "sees"}} evictions: a drain stops if the webhook denies
  one{{webhook.failsClosed ? " or is unavailable" : ""}}
identity: 'webhook/{{webhook.name}}'
blame:
  webhook.name: 'matches pods/eviction'
  webhook: 'upgrades Kubernetes'
why: |
  An admission webhook can stop the drains of an upgrade. The input does not show what the webhook answers, or whether the
  tool that drains the nodes tries again after a denial.
fix: |
  Before the upgrade, drain one node that runs the pods which the webhook protects. Check that your upgrade tool retries a
  denied eviction, and that the webhook stays available while its own node is drained.
unless: |
  The webhook allows every eviction and has replicas on several nodes, or its matchConditions leave out evictions.
sources:
  - https://github.com/Azure/AKS/issues/4720
