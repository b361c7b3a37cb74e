severity: 'use.served ? "warning" : "error"'
meaning: harm
confidence: high
for: { use: manifestApi }
when: use.removedIn != ""
say: >-
  {{use.object}} uses {{use.apiVersion}}, which is not served from Kubernetes {{use.removedIn}} on{{use.running == "" ? "" :
  "; the cluster runs " + use.running}}
identity: '{{use.object}} {{use.api}}'
blame:
  use: 'removed in {{use.removedIn}}'
why: |
  A manifest uses an API version that Kubernetes has removed. The API server rejects the object. This is a warning if the
  cluster still serves the version. Without a snapshot, the version that the repository declares is used, or else 1.29. A
  version bump is reported too if the new version no longer serves a manifest.
fix: |
  Migrate the manifest to the API version that replaces it.
unless: |
  No release of Kubernetes is known to remove the API version.
sources:
  - https://kubernetes.io/docs/reference/using-api/deprecation-guide/
