severity: 'use.how == "requested" || use.how == "manifest" ? "error" : "warning"'
meaning: harm
confidence: high
for: { upgrade: upgrade, use: apiUse }
when: >-
  "kube-apiserver" in upgrade.reaches && !(has(upgrade.minors) && upgrade.minors == 0) && size(removedApis(upgrade.to, [use.api])) > 0 &&
  (use.how == "requested" || size(removedApis(upgrade.from, [use.api])) == 0)
say: >-
  kube-apiserver {{upgrade.to}} no longer serves {{use.api}}{{use.how == "requested" ? ", which clients still request" :
  use.how == "manifest" ? ": manifests that use it cannot be applied" : use.how == "applied" ? ", which last-applied
  manifests use" : use.how == "written" ? ", which " + use.by + " has used and may still need" :
  use.how == "helm" ? ", which Helm release " + use.by + " holds: it could no longer be upgraded" :
  ": no other version exists, so its objects are lost"}}
identity: >-
  kube-apiserver {{upgrade.to}} {{use.api}}{{use.how == "requested" ? ", which somebody" : use.how == "manifest" ?
  ": manifests that name" : use.how == "applied" ? ", and objects" : use.how == "written" ? ", with which " + use.by +
  " has written:" : use.how == "helm" ? ", in the release " + use.by : ", and there"}}
blame:
  use: '{{use.how == "requested" ? "still requested" : use.object}}'
  upgrade: "no longer served"
why: |
  The upgrade removes an API version that is still in use. Manifests, controllers and pipelines that use it receive 404.
  Existing objects remain, but these clients cannot create, update or scale them. A Helm release whose stored manifest
  uses it cannot be upgraded, even to a corrected chart. A kind with no other version (PodSecurityPolicy in 1.25)
  disappears, along with its enforcement. Request metrics and manifests prove current use. Last-applied annotations and
  managedFields show only past use, and a Helm release keeps running, so they produce warnings. A snapshot has Helm
  releases only if it was collected with `--helm-releases`.
fix:
  - >-
    Migrate manifests and clients first. Find the clients with `kubectl get --raw /metrics | grep
    apiserver_requested_deprecated_apis`.
  - when: use.how == "helm"
    say: Upgrade Helm releases before the cluster, or repair them afterwards with helm mapkubeapis.
  - when: use.api.contains("podsecuritypolicies")
    say: Replace PodSecurityPolicy with Pod Security admission.
unless: |
  No client has requested the version since the API server started. The apiVersion in kubectl get output is not evidence
  of use, because the server converts objects to the requested version.
sources:
  - https://kubernetes.io/docs/reference/using-api/deprecation-guide/
  - https://github.com/kubernetes/api
  - https://github.com/FairwindsOps/pluto
  - https://helm.sh/docs/topics/kubernetes_apis/
  - https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/
  - https://kubernetes.io/docs/reference/using-api/server-side-apply/
