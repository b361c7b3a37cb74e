severity: warning
meaning: harm
confidence: low
for: { step: step }
when: >-
  step.action == "run" &&
  "replaces-ca" in step.effects
say: >-
  step {{step.id}} replaces the cluster CA: clients that trust only the old CA lose API access
identity: '{{step.id}}'
blame:
  step: 'replaces the CA'
why: |
  Replacing the cluster CA breaks clients that trust only the old one. Kubelets, ServiceAccount volumes, webhooks and
  aggregated API servers each hold a copy of the CA. The API server also rejects client certificates from a CA that it
  does not trust. After a one-step replacement, all nodes are NotReady and controllers fail until you distribute the new
  CA manually.
fix: |
  Rotate in stages, one node at a time. Give the controller manager, API servers, kubelets and kubeconfigs a bundle of
  both CAs. Restart the pods, issue certificates from the new CA, and remove the old CA last. Rehearse on a test
  cluster, because CA rotation is not simulated.
unless: |
  The old CA signs the new one and all clients receive the chain (k3s certificate rotate-ca), or the cluster is not
  running yet.
inferred: |
  From the command text alone, it is assumed that this cluster's CA changes and that no other step distributes both CAs.
sources:
  - https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/
  - https://docs.k3s.io/cli/certificate
