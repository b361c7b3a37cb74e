severity: >-
  step.action == "reboot" && !step.drained && has(webhook.nodes) && size(webhook.nodes) > 0 && webhook.nodes.all(node, node in step.nodes) ?
  "error" : "warning"
meaning: harm
confidence: medium
for: { step: step, webhook: webhook }
when: step.startsServer && size(webhook.startKinds) > 0 && webhook.failurePolicy == "Fail" && webhook.service != ""
say: >-
  step {{step.id}} starts a server that needs webhook {{webhook.name}}: the server writes a {{webhook.startKinds.join(" and a ")}} at
  every start, and exits if it cannot reach the webhook's pods
identity: 'webhook/{{webhook.name}}'
blame:
  webhook: 'fails closed and matches these objects'
  step: 'starts a server'
why: |
  An admission webhook can keep a server from starting again. Until the server runs, its node has no pod network through which to reach
  the webhook. This concerns RKE2 with the CIS profile, RKE2 before 1.21.2, and k3s with ServiceLB before 1.26.2. It is an error if the
  step also stops all pods of the webhook. A kube-apiserver alone writes nothing when it restarts with the same version.
fix: |
  Before the step, exempt the namespaces kube-system, kube-public, kube-node-lease and default from the webhook with a
  namespaceSelector, or set failurePolicy: Ignore for the window.
unless: |
  The server reaches a pod of the webhook on another node, or the webhook's matchConditions exempt the server.
sources:
  - https://github.com/rancher/rke2/issues/1054
  - https://github.com/rancher/rke2/blob/master/pkg/rke2/serviceaccount.go
  - https://github.com/k3s-io/k3s/issues/6815
