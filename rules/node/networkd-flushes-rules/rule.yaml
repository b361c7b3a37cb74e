severity: 'cluster.cni == "cilium" && has(cluster.cniVersion) && cluster.cniVersion.atLeast("1.14") ? "warning" : "error"'
meaning: harm
confidence: high
for: { step: step, node: reachedNode, cluster: cluster }
when: >-
  node.step == step.planStep && node.reached && !(step.drained && "host" in node.thenRestarted) && (step.action in ["restart", "upgrade"] && step.component in ["systemd", "systemd-networkd"] ||
  "restarts-networkd" in step.effects || step.upgradesPackages) && cluster.cni in ["cilium",
  "aws-vpc-cni", "amazon-vpc-cni"] && !(cluster.cni == "cilium" && has(cluster.cniVersion) &&
  (cluster.cniVersion.atLeast("1.16") || cluster.cniVersion.atLeast("1.14") && cluster.cniVersion.olderThan("1.15"))) &&
  node.manageForeignRoutingPolicyRules
say: >-
  step {{step.id}} restarts systemd-networkd: pods on {{plural(node.count, "node")}} {{cluster.cni == "cilium" &&
  has(cluster.cniVersion) && cluster.cniVersion.atLeast("1.14") ? "may lose proxied connections" : "lose connectivity"}} until
  {{cluster.cni}} is restarted
identity: '{{step.id}} systemd-networkd {{cluster.cni}} {{plural(node.count, "node")}}:'
blame:
  node.manageForeignRoutingPolicyRules: 'deletes routing rules that it did not create'
  step: "restarts networkd"
why: |
  systemd-networkd removes the network plugin's routing rules. Since systemd 248, networkd deletes foreign routing
  policy rules at startup, including those that plugins such as Cilium need. A reboot is safe because networkd starts
  before the plugin. Upgrading systemd on a running node restarts networkd, which caused the Datadog outage of 8 March
  2023.
fix: |
  Set ManageForeignRoutingPolicyRules=no and ManageForeignRoutes=no in networkd.conf before anything restarts it,
  or drain a node, upgrade and reboot it.
unless: |
  Plugins that need no routing rules of their own, hosts without networkd, reboots, and drained nodes that a later step reboots.
  Since 1.14, Cilium installs its rules with the kernel's protocol, which networkd keeps. Cilium 1.15 is a warning, because
  it was released without that protocol on the rules for its proxy. An unknown version counts as affected.
sources:
  - https://www.datadoghq.com/blog/engineering/2023-03-08-deep-dive-into-platform-level-impact/
  - https://www.freedesktop.org/software/systemd/man/latest/networkd.conf.html
  - https://github.com/systemd/systemd/pull/19287
  - https://github.com/cilium/cilium/pull/24288
  - https://github.com/cilium/cilium/pull/31716
