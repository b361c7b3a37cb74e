severity: 'size(webhook.newKinds) > 0 ? "warning" : "info"'
meaning: harm
confidence: medium
for: { webhook: upgradeWebhook }
when: webhook.failsClosed && size(webhook.startupKinds) > 0
say: >-
  webhook {{webhook.name}} fails closed and {{webhook.conditional ? "may see" : "sees"}} objects that the new API server
  {{size(webhook.newKinds) > 0 ? "creates at its start, in an API that the old servers lack (" + webhook.newKinds.join(", ") :
  "may write at its start (" + webhook.startupKinds.join(", ")}}): the server does not start if the webhook refuses one
identity: 'webhook/{{webhook.name}}'
blame:
  webhook.name: 'matches these objects'
  webhook: 'upgrades Kubernetes'
why: |
  An admission webhook can keep the new API server from starting. The server writes default objects before it becomes ready.
  A webhook that looks up their kind on an old server refuses those of a new API. A namespaceSelector exempts no cluster-scoped object.
fix: |
  Before the upgrade, leave these kinds out of the webhook's rules, or exempt the user system:apiserver with matchConditions.
  If a controller generates the webhook, change its policies or settings instead.
unless: |
  The webhook stays available and allows these objects, or its matchConditions exempt the API server.
sources:
  - https://github.com/kubernetes/kubernetes/issues/137356
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/rbac/rest/storage_rbac.go
