severity: warning
meaning: harm
confidence: high
for: { upgrade: upgrade }
when: >-
  upgrade.component == "cilium" && (upgrade.minors > 1 || upgrade.minors < -1)
say: >-
  step {{upgrade.step}} skips a Cilium minor version ({{upgrade.from}} to {{upgrade.to}}): this is untested and may
  break the pod network
identity: '{{upgrade.step}} {{upgrade.from}} {{upgrade.to}}:'
blame:
  upgrade: "from {{upgrade.from}}"
why: |
  A Cilium upgrade or downgrade skips a minor version. Each minor version migrates the custom resources, BPF maps and
  configuration of the previous one. Skipping one puts every node into an untested state.
fix: |
  Install the latest patch of each intermediate minor version. Follow its upgrade notes and pre-flight check, and run
  `cilium status` before continuing.
unless: |
  The change spans one minor version. Other network plugins are not checked.
sources:
  - https://docs.cilium.io/en/stable/operations/upgrade/
