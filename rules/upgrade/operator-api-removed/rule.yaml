severity: 'use.how == "requested" || use.how == "manifest" ? "error" : "warning"'
meaning: harm
confidence: high
for: { upgrade: upgrade, use: apiUse }
when: size(upgrade.reaches) == 0 && size(removedOperatorApis(upgrade.component, upgrade.to, [use.api])) > 0
say: >-
  {{upgrade.component}} {{upgrade.to}} no longer serves {{use.api}}, which {{use.how == "requested" ? "clients still request" :
  use.how == "manifest" ? "manifests use" : use.how == "kept" ? "has no other version" :
  use.how == "helm" ? "the Helm release " + use.by + " uses" : "objects were last written with"}}
identity: "{{upgrade.component}} {{upgrade.to}} {{use.api}} {{use.how}}"
blame:
  use: '{{use.how == "requested" ? "still requested" : use.object}}'
  upgrade: "no longer served"
why: |
  An operator upgrade removes an API version that is still in use. Manifests, controllers and pipelines that use it
  receive 404. The removal is known from a RemovedApis table that names the operator.
fix: |
  Migrate manifests, clients and stored objects to a version that the new release serves, then upgrade the operator.
unless: |
  No RemovedApis table names the operator. The built-in tables cover only the APIs of Kubernetes.
sources:
  - https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/
