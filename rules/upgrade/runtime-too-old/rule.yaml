severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, node: reachedNode }
when: >-
  node.step == upgrade.planStep && "kubelet" in upgrade.reaches && upgrade.to.atLeast("1.26") && upgrade.from.olderThan("1.26") &&
  !(has(node.kubeletVersion) && node.kubeletVersion.atLeast("1.26")) && node.runtime ==
  "containerd" && node.runtimeVersion.olderThan("1.6.0")
say: >-
  {{plural(node.count, "node")}} run{{node.count == 1 ? "s" : ""}} containerd {{node.runtimeVersion}}, but kubelet
  {{upgrade.to}} requires 1.6 or later
identity: '{{plural(node.count, "node")}} run{{node.count == 1 ? "s" : ""}} {{node.runtimeVersion}}, {{upgrade.to}}'
blame:
  node.containerRuntimeVersion: "too old"
  upgrade: "needs CRI v1"
why: |
  containerd is too old for the new kubelet. Kubelet 1.26 removed CRI v1alpha2 and requires CRI v1, which containerd
  supports since 1.6. Without it, the kubelet does not register its node.
fix: |
  While the node is drained, upgrade containerd before the kubelet.
unless: |
  Other container runtimes are not checked.
since: "1.26.0"
sources:
  - https://github.com/kubernetes/kubernetes/pull/110618
  - https://kubernetes.io/blog/2022/11/18/upcoming-changes-in-kubernetes-1-26/
