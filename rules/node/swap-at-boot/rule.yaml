severity: error
meaning: harm
confidence: high
for: { host: host }
when: >-
  host.boots && host.swapAtBoot && host.failSwapOn && !("disables-swap-at-boot" in host.effectsBefore)
say: >-
  the kubelet fails to start on {{host.count == 1 ? host.node : plural(host.count, "node") + " (including " +
  host.nodes[0] + ")"}} because swap is enabled at boot
identity: >-
  {{host.count == 1 ? host.node + " comes" : plural(host.count, "node") + " (" + host.nodes[0] + " first) come"}} {{host.count == 1
  ? "its kubelet refuses" : "their kubelets refuse"}}
blame:
  host.swapAtBoot: 'swap is enabled at boot'
  host: "{{host.action == 'reboot' ? 'rebooted here' : 'boots after this'}}"
why: |
  A reboot enables swap and prevents the kubelet from starting. swapoff -a does not persist if an /etc/fstab entry or
  swap unit remains. failSwapOn defaults to true, so the node stays NotReady until you fix it manually.
fix: |
  Remove the /etc/fstab entry and mask the swap unit before rebooting. Or set failSwapOn: false and choose a
  swapBehavior.
unless: |
  failSwapOn is false, or an earlier command edits fstab or masks the swap unit.
sources:
  - https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/
  - https://kubernetes.io/docs/concepts/cluster-administration/swap-memory-management/
