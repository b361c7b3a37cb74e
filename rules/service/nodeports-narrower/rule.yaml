severity: warning
meaning: harm
confidence: low
for: { step: step, node: reachedNode, service: service }
when: >-
  service.type == "NodePort" && node.step == step.planStep && (step.action == "restart" && step.component == "kube-proxy" || step.action == "reboot" ||
  step.action == "upgrade" && step.component in ["kube-proxy", "cluster", ""]) &&
  node.kubeProxyMode == "nftables" && node.firstKubeProxyMode in ["iptables", "ipvs"]
say: >-
  in nftables mode, NodePorts work only on the primary node address and are not opened in the host firewall
identity: 'kube-proxy'
blame:
  service: 'uses a NodePort'
  step: 'switches to nftables mode'
why: |
  nftables mode serves NodePorts on fewer addresses. The iptables and IPVS modes use every node address. iptables mode
  also serves 127.0.0.1 and bypasses a default-deny firewall. nftables mode uses only the primary address and needs a
  firewall rule. Load balancers, health checks and scripts that rely on the old behavior fail.
fix: |
  Set --nodeport-addresses (nodePortAddresses in kube-proxy's configuration) to the addresses that are in use, and open the
  range of ports (30000-32767 by default) in the firewall of the nodes, before the mode changes.
unless: |
  No Service uses a NodePort, or the mode does not change.
inferred: |
  A host firewall or clients of other addresses are assumed. The inventory does not record these or
  --nodeport-addresses.
since: "1.29.0"
sources:
  - https://kubernetes.io/docs/reference/networking/virtual-ips/#migrating-from-iptables-mode-to-nftables
