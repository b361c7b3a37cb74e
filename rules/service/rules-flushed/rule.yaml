severity: warning
meaning: harm
confidence: high
for: { step: step, client: reachedComponent, cluster: cluster }
when: >-
  client.step == step.planStep && client.reached && !("kube-proxy" in client.thenRestarted || "host" in client.thenRestarted) && (step.action == "restart" && step.component in ["firewalld", "iptables", "nftables", "ufw"] ||
  "flushes-firewall" in step.effects) &&
  client.component == "kube-proxy" && client.version.atLeast("1.17") &&
  (cluster.kubeProxyModes.exists(mode, mode != "nftables") || step.component == "nftables" || step.command.contains("nft"))
say: >-
  step {{step.id}} flushes the kube-proxy rules: Services fail on its nodes until the next sync (30s by default)
identity: '{{step.id}} kube-proxy'
blame:
  step: "flushes the rules"
  client.version: "no longer watches firewalld"
why: |
  A firewall reload deletes the kube-proxy rules. A reload removes all rules that the firewall did not create. Up to
  1.16, kube-proxy watched firewalld and restored them immediately. Since 1.17, it checks periodically, every 30s by
  default. In IPVS mode, 1.34.0 to 1.34.3 and 1.35.0 restore them only when a Service changes.
fix: |
  Add rules without a full reload (firewall-cmd without --reload, or iptables-restore --noflush). Or drain the node and
  restart kube-proxy immediately after the reload.
unless: |
  A later step restarts kube-proxy or reboots the nodes, the nodes do not use kube-proxy, or the firewall preserves
  other chains. In nftables mode, kube-proxy has its own table, which only a flush of the whole ruleset removes.
sources:
  - https://github.com/kubernetes/kubernetes/pull/81517
  - https://github.com/kubernetes/kubernetes/pull/135631
  - https://firewalld.org/documentation/man-pages/firewall-cmd.html
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-proxy/
  - https://github.com/kubernetes/enhancements/tree/master/keps/sig-network/3866-nftables-proxy#rule-monitoring
