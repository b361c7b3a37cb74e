severity: 'has(webhook.refusesOwnPods) && webhook.refusesOwnPods || has(webhook.refusesLeases) && webhook.refusesLeases ? "error" : "warning"'
meaning: harm
confidence: high
for: { step: step, webhook: webhook }
when: >-
  step.action in ["drain", "reboot", "shutdown", "disconnect", "replace", "remove"] && webhook.failurePolicy == "Fail" &&
  !(step.action != "drain" && step.drained) && size(webhook.nodes) > 0 && (webhook.nodes.all(node, node in step.nodes) || webhook.service in step.takes) &&
  !(step.respectsBudgets && webhook.budgetKeepsPod)
say: >-
  step {{step.id}} {{step.action == "disconnect" ? "cuts off" : "stops"}}
  every pod of webhook {{webhook.name}}: matching requests are
  rejected{{has(webhook.refusesOwnPods) && webhook.refusesOwnPods ? ", including those for its own pods" :
  has(webhook.refusesLeases) && webhook.refusesLeases ? ", including the Leases without which the controller manager and the scheduler cannot start again" :
  " until one returns"}}
identity: '{{step.id}} {{webhook.name}} created{{has(webhook.refusesOwnPods) && webhook.refusesOwnPods ? ", its own" : ""}}'
blame:
  webhook: "failurePolicy Fail"
  step.nodes: "all of its pods run here"
explains: [admission-refused]
why: |
  The plan stops every backend of a required admission webhook. With failurePolicy: Fail, the API server rejects all
  matching requests, which can block pod creation and lease renewal. A webhook that matches its own pods or the Leases
  in kube-system cannot recover, which is an error: without a controller manager, its Service gets no new endpoints. Most
  webhooks, such as those of cert-manager and operators, block only changes to their own resources.
fix: |
  Run its pods on several nodes that are not in one batch, exempt its own namespace and kube-system with a
  namespaceSelector, or set failurePolicy: Ignore for the window.
unless: |
  The webhook uses failurePolicy: Ignore or runs outside the cluster, or a PodDisruptionBudget keeps one of its pods
  through a drain.
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
  - https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#failure-policy
  - https://github.com/kubernetes/kubernetes/issues/107678
