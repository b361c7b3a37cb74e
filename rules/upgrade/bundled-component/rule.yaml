severity: 'hazard.severity == "error" ? "error" : "warning"'
meaning: harm
confidence: medium
for: { hazard: bundledHazard }
when: '!hazard.upstream'
say: '{{hazard.message}}'
identity: 'bundled/{{hazard.component}} {{hazard.id}}'
blame:
  hazard: 'bundles {{hazard.component}} {{hazard.to}}'
why: |
  The new release bundles an incompatible version of a component. k3s, RKE2 and Talos bundle etcd,
  containerd and other components, and even a patch release can bring a new minor or major version of one.
fix: |
  Read the release notes of the component, and try the release on another cluster first.
unless: |
  The component is disabled, its image is pinned, or nothing uses the feature that changes.
sources:
  - https://github.com/k3s-io/k3s/issues/12586
  - https://github.com/k3s-io/k3s/issues/13485
