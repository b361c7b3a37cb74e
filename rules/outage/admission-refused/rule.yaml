severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "admission-refused"
say: >-
  new pods {{outage.certainty == "possible" ? "may be" : "are"}} rejected {{outage.endless ? "indefinitely from " +
  clock(outage.from) : timespan(outage.from, outage.to, outage.times, outage.longest)}}: no backend is available for
  {{has(outage.target) ? outage.target : "an admission webhook"}}{{outage.endless ? " (delete the webhook configuration
  to recover)" : ""}}
identity: >-
  {{outage.certainty == "possible" ? "may be" : "are"}} {{has(outage.target) ? outage.target : "an admission webhook"}},
  {{outage.endless ? "from " + clock(outage.from) + " until somebody" : between(outage.from, outage.to, outage.times,
  outage.longest)}}
why: |
  An unavailable admission webhook blocks pod creation. With failurePolicy: Fail, the API server rejects matching pods
  while the webhook has no working backend, so evicted pods are not replaced. If the webhook matches its own namespace,
  its pods cannot restart either. That deadlock lasts until you delete its configuration or set failurePolicy: Ignore.
fix:
  - >-
    Exclude kube-system and the webhook's namespace with a namespaceSelector, or set failurePolicy: Ignore during the
    window.
  - causes: [host-stopped, pods-evicted, pods-deleted]
    say: Or spread the webhook's pods across batches.
  - Prepare the command that deletes the webhook configuration.
unless: |
  The webhook keeps a working backend, uses failurePolicy: Ignore, or does not match pods.
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
  - https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#failure-policy
  - https://book.kubebuilder.io/reference/webhook-bootstrap-problem.html
