severity: warning
meaning: harm
confidence: high
for: { step: step, workload: workload }
when: >-
  step.action in ["drain", "evict", "replace", "remove"] && has(workload.images) && size(workload.withdrawnImages) > 0 &&
  workload.initialNodes.exists(node, node in step.allNodes)
say: >-
  step {{step.id}} moves pods of {{workload.name}}, but other nodes can no longer pull {{workload.withdrawnImages.join(", ")}}
identity: '{{step.id}} {{workload.name}}, {{workload.images.filter(image, image.contains("bitnami/")).join(", ")}}'
blame:
  workload.images: 'removed from its registry'
  step: "moves its pods"
why: |
  A rescheduled pod needs an image that is no longer available. The current pod runs from its node's image cache. In
  August and September 2025, versioned docker.io/bitnami images moved to docker.io/bitnamilegacy, which receives no
  updates. gcr.io/kubebuilder/kube-rbac-proxy has been gone since March 2026. After an eviction, the replacement pod
  stays in ImagePullBackOff.
fix: |
  Roll out an available image before the first drain. Use your own mirror, or temporarily the new location:
  docker.io/bitnamilegacy or registry.k8s.io/kubebuilder.
unless: |
  A registry mirror serves the image under the same name, or every node has it cached.
since: 28 August 2025
sources:
  - https://github.com/bitnami/containers/issues/83267
  - https://github.com/bitnami/charts/issues/35164
  - https://github.com/kubeslice/kubeslice-controller/issues/289
