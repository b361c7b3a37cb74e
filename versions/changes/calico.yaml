apiVersion: premortem.dev/v1alpha1
kind: BreakingChanges
metadata:
  name: calico
spec:
  date: "2026-11-12"
  sources:
    - https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.29/release-notes/index.mdx
    - https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.30/release-notes/index.mdx
    - https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.31/release-notes/index.mdx
    - https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.32/release-notes/index.mdx
    - https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.33/release-notes/index.mdx
    - https://github.com/projectcalico/calico/tree/release-v3.33/release-notes
  component: calico
  readFrom: "3.28"
  readUpTo: 3.33.1
  manifests: [/calico.yaml, /calico-etcd.yaml, /calico-policy-only.yaml, /calico-typha.yaml, /calico-vxlan.yaml, /canal.yaml, /tigera-operator.yaml]
  changes:
    - id: ebpf-kernel
      since: "3.31"
      for: [node]
      when: node.kernel.olderThan("5.10") && !(node.kernel.atLeast("4.18") && node.kernelVersion.contains(".el8"))
      unseen: whether Calico uses its eBPF data plane
      effect: the eBPF data plane requires Linux 5.10, or the kernel of RHEL 8.4
      remedy: If bpfEnabled is true in the FelixConfiguration, upgrade the kernel of these nodes first.
      source: https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.31/operations/ebpf/enabling-ebpf.mdx
    - id: gateway-api
      since: "3.31.6"
      until: 3.32.0
      for: [definition, cluster]
      when: >-
        definition.name == "tlsroutes.gateway.networking.k8s.io" && !("v1" in definition.versions) && cluster.images.exists(image,
        image.endsWith("calico/envoy-gateway"))
      resolvedBy: [gateway-api v1.5, gateway-api v1.6, crdManagement=Reconcile]
      effect: the Envoy Gateway of Calico Ingress Gateway does not start unless TLSRoute is served as v1
      remedy: Install the CRDs of Gateway API 1.5.1 first, or set crdManagement to Reconcile in the GatewayAPI object.
      source: https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.31/release-notes/index.mdx
    - id: cni-version
      since: "3.31.7"
      until: 3.32.0
      severity: error
      for: [node]
      when: >-
        node.runtime == "containerd" && node.runtimeVersion.olderThan("1.6") || node.runtime == "cri-o" &&
        node.runtimeVersion.olderThan("1.24")
      effect: the default CNI configuration has version 1.0.0, which needs containerd 1.6 or CRI-O 1.24
      remedy: Upgrade the container runtime of these nodes first.
      source: https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.31/release-notes/index.mdx
    - id: admin-network-policy
      since: "3.32"
      for: [definition]
      when: definition.name.endsWith("adminnetworkpolicies.policy.networking.k8s.io")
      unseen: whether an AdminNetworkPolicy or a BaselineAdminNetworkPolicy exists
      effect: AdminNetworkPolicy and BaselineAdminNetworkPolicy are no longer enforced
      remedy: Replace each AdminNetworkPolicy and BaselineAdminNetworkPolicy with a ClusterNetworkPolicy.
      source: https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.32/release-notes/index.mdx
    - id: gateway-api
      since: "3.32.1"
      for: [definition, cluster]
      when: >-
        definition.name == "tlsroutes.gateway.networking.k8s.io" && !("v1" in definition.versions) && cluster.images.exists(image,
        image.endsWith("calico/envoy-gateway"))
      resolvedBy: [gateway-api v1.5, gateway-api v1.6, crdManagement=Reconcile]
      effect: the Envoy Gateway of Calico Ingress Gateway does not start unless TLSRoute is served as v1
      remedy: Install the CRDs of Gateway API 1.5.1 first, or set crdManagement to Reconcile in the GatewayAPI object.
      source: https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.32/release-notes/index.mdx
    - id: cni-version
      since: "3.33"
      severity: error
      for: [node]
      when: >-
        node.runtime == "containerd" && node.runtimeVersion.olderThan("1.6") || node.runtime == "cri-o" &&
        node.runtimeVersion.olderThan("1.24")
      effect: the default CNI configuration has version 1.0.0, which needs containerd 1.6 or CRI-O 1.24
      remedy: Upgrade the container runtime of these nodes first.
      source: https://github.com/projectcalico/calico/blob/release-v3.33/release-notes/v3.33.0-release-notes.md
    - id: fips-images
      since: "3.33"
      for: [container]
      when: container.program == "node" && container.tag.startsWith("v3.") && container.tag.endsWith("-fips")
      effect: FIPS mode is removed, and no image has a tag with -fips
      remedy: Turn FIPS mode off first, or stay on Calico 3.32.
      source: https://github.com/projectcalico/calico/blob/release-v3.33/release-notes/v3.33.0-release-notes.md
    - id: gateway-namespace
      since: "3.33"
      for: [cluster]
      when: cluster.images.exists(image, image.endsWith("calico/envoy-gateway"))
      unseen: whether a network policy or a DNS record relies on the namespace tigera-gateway
      effect: the proxies of Calico Ingress Gateway move to the namespace of their Gateway, and merged gateways each get their own load balancer
      remedy: Allow the proxy pods in the namespace of each Gateway first, and update DNS and monitoring afterwards.
      source: https://github.com/tigera/docs/blob/main/calico_versioned_docs/version-3.33/release-notes/index.mdx
