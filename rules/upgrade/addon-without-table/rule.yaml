severity: info
meaning: doubt
confidence: medium
for: { controllers: unlistedControllers }
when: controllers.count > 0 || size(controllers.apiGroups) > 0
say: >-
  no support table for {{controllers.count == 0 ? "" : plural(controllers.count, "controller") + ": " + controllers.names.join(", ")}}{{size(controllers.apiGroups)
  == 0 ? "" : (controllers.count == 0 ? "" : "; nor for ") + "the controllers of the CRDs in " + controllers.apiGroups.join(", ")}}
identity: controllers
blame:
  controllers: 'upgrades Kubernetes'
why: |
  Controllers without a support table are not checked. They use the Kubernetes API, so an upgrade can break them. They are
  recognized by their webhooks, CRDs, leader election, labels and names, which does not find all of them.
fix: |
  Look up the Kubernetes versions that each one supports, and record them in an AddonSupport table.
unless: |
  Your provider upgrades them with the cluster.
sources:
  - https://kubernetes.io/docs/reference/using-api/deprecation-policy/
