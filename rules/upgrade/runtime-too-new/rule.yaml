severity: error
meaning: harm
confidence: high
for: { step: step, node: reachedNode }
when: >-
  node.step == step.planStep && step.action == "upgrade" && step.component == "containerd" && step.version.atLeast("2.0.0") &&
  node.kubeletVersion.olderThan("1.23.0")
say: >-
  kubelet {{node.kubeletVersion}} on {{plural(node.count, "node")}} cannot start containers: containerd {{step.version}}
  removed CRI v1alpha2
identity: '{{step.version}} {{node.kubeletVersion}} {{plural(node.count, "node")}}'
blame:
  step.version: 'supports only CRI v1'
  node.kubeletVersion: 'requires CRI v1alpha2'
why: |
  The new containerd is incompatible with the kubelet. containerd 2.0 removed CRI v1alpha2, and kubelets support CRI v1
  only since 1.23. After containerd restarts, the kubelet reports the runtime as not ready. The node becomes NotReady
  while its containers keep running.
fix: |
  Use the latest containerd 1.7 until the kubelets run 1.23 or later, then upgrade to containerd 2.
unless: |
  The kubelet is 1.23 or later.
sources:
  - https://github.com/containerd/containerd/pull/7863
  - https://github.com/containerd/containerd/blob/main/docs/containerd-2.0.md
  - https://github.com/kubernetes/kubernetes/pull/106501
