severity: error
meaning: harm
confidence: high
for: { component: component, balancer: balancer }
when: >-
  component.component == "kube-apiserver" && affected("readyzPanics", component.version) &&
  balancer.path.contains("/readyz") && balancer.checksReadyz
say: >-
  {{balancer.name}} can mark every member down: kube-apiserver {{component.version}} returns 500 on {{balancer.path}}
  even when healthy
identity: '{{balancer.name}} kube-apiserver {{component.version}} {{balancer.path}},'
blame:
  balancer.path: 'checks /readyz'
  component.version: "its /readyz panics"
explains: [api-unavailable]
why: |
  A healthy API server returns 500 on /readyz. The informer sync check panics in 1.16.13, 1.17.9 and 1.18.6 only. A load
  balancer that checks /readyz removes working members, and each restart can affect more of them.
fix: |
  In an earlier change, check /healthz or /livez instead, or upgrade to 1.16.14, 1.17.10 or 1.18.8 first.
unless: |
  The health check uses another path or only TCP, or it accepts status 500.
sources:
  - https://github.com/kubernetes/kubernetes/pull/92644
  - https://github.com/kubernetes/kubernetes/pull/93600
  - https://github.com/kubernetes/kubernetes/pull/93645
  - https://github.com/kubernetes/kubernetes/pull/93643
  - https://github.com/kubernetes/kubernetes/pull/93642
