severity: warning
meaning: advice
confidence: low
for: { step: step, host: host }
when: >-
  host.action != "disconnect" &&
  step.networkPlugin != "" && !(step.action in ["restart", "delete"] && step.drained)
say: >-
  the plan changes the network plugin and stops hosts in one window: nodes boot with an untested plugin
identity: 'plan'
blame:
  step: "changes the plugin"
  host: "stops hosts"
why: |
  The plan combines a network plugin change with node maintenance. The plugin configures a pod's network at startup, so
  a bad version or MTU appears only when pods move. Stopping hosts moves many at once and makes the cause hard to
  isolate. An MTU mismatch drops only large packets.
fix: |
  Update the plugin node by node in a separate window, then move some pods and wait a day. Or finish the host
  maintenance first.
unless: |
  Plans that only restart the plugin on a node that is drained.
inferred: |
  The added risk of combining these changes is based on experience. No source quantifies it.
sources:
  - https://docs.tigera.io/calico/latest/networking/configuring/mtu
  - https://docs.cilium.io/en/stable/operations/upgrade/
