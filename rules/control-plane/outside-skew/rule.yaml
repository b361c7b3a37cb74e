severity: error
meaning: harm
confidence: high
for: { skew: skew }
when: >-
  (skew.component == "kube-apiserver" || skew.component in ["kube-controller-manager", "kube-scheduler"]) &&
  skew.step != "" && skew.behind > 1
say: >-
  {{skew.component}} {{skew.version}} is too old for kube-apiserver {{skew.newest}} from {{clock(skew.at)}}
identity: '{{skew.component}} {{skew.version}} kube-apiserver {{skew.newest}}, {{clock(skew.at)}}'
blame:
  skew.step: 'upgrades another API server to {{skew.newest}}'
  skew.version: 'not upgraded'
why: |
  Control-plane components exceed the supported version skew. API servers may differ by one minor version, and
  controllers may be one minor version behind any API server they can reach. Older components may be unable to read what
  newer ones store.
fix: |
  Finish each minor version before starting the next: all API servers first, then the controller manager and scheduler.
unless: |
  The skew exists before the plan and no step causes it.
sources:
  - https://kubernetes.io/releases/version-skew-policy/#kube-apiserver
  - https://kubernetes.io/releases/version-skew-policy/#kube-controller-manager-kube-scheduler-and-cloud-controller-manager
