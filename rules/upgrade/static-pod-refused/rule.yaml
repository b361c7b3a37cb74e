severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, node: reachedNode }
when: >-
  node.step == upgrade.planStep && "kubelet" in upgrade.reaches && upgrade.from.olderThan("1.34") && upgrade.to.atLeast("1.34") &&
  !(has(node.kubeletVersion) && node.kubeletVersion.atLeast("1.34")) &&
  (node.refusesReferences || upgrade.to.atLeast("1.37")) && size(node.staticPodReferences) > 0
say: >-
  kubelet {{upgrade.to}} on {{node.name}} rejects static pod{{size(node.staticPodReferences) == 1 ? "" : "s"}}
  {{node.staticPodReferences.join(", ")}} for referencing API objects
identity: >-
  {{upgrade.to}} pod{{size(node.staticPodReferences) == 1 ? "" : "s"}} {{node.staticPodReferences.join(", ")}} {{node.name}}:
  {{size(node.staticPodReferences) == 1 ? "its manifest names" : "their manifests name"}}
blame:
  node.staticPodReferences: 'references API objects'
  upgrade: 'rejects such pods'
why: |
  The new kubelet rejects static pods that reference API objects. Since 1.34, this includes ServiceAccounts, Secrets,
  ConfigMaps and PersistentVolumeClaims. Earlier versions run the pod without a mirror pod, so kubectl does not list it.
  On control-plane nodes, such pods often provide the API's virtual IP or proxy.
fix:
  - Replace the references with hostPath files.
  - when: upgrade.to.olderThan("1.37")
    say: Up to 1.36, you can instead disable the PreventStaticPodAPIReferences feature gate.
unless: |
  The manifests reference no API objects, or the feature gate is disabled (up to 1.36).
since: "1.34.0"
sources:
  - https://github.com/kubernetes/kubernetes/pull/131837
  - https://github.com/kubernetes/kubernetes/pull/140226
