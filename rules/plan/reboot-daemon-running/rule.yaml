severity: warning
meaning: harm
confidence: medium
for: { host: host, workload: workload }
when: >-
  (workload.name.endsWith("/kured") || workload.name == "kured" || (has(workload.images) &&
  workload.images.exists(image, image.contains("/kured:") || image.contains("/flatcar-linux-update-operator:") ||
  image.contains("/bottlerocket-update-operator:")))) &&
  !(workload.idleFrom <= host.at && host.at < workload.idleTo) &&
  !("pauses-kured" in host.effectsBefore)
say: >-
  {{workload.name}} may reboot additional nodes during step {{host.step}}
identity: '{{workload.name}} {{host.step}}'
blame:
  workload: "reboots nodes too"
  host: "rebooted here"
why: |
  A reboot daemon is active during the maintenance. kured and the Flatcar and Bottlerocket update operators reboot any
  node that requires it, and their locks do not cover this plan. Updates installed by the plan can trigger them, so more
  nodes go down than planned.
fix: |
  Lock the daemon with its DaemonSet annotation or scale it to zero during the window. Enable it again afterwards.
unless: |
  An earlier command takes the lock (weave.works/kured-node-lock), removes the daemon from its nodes, or scales it to
  zero. The daemon's own schedule is not evaluated.
sources:
  - https://github.com/flatcar/flatcar-linux-update-operator
  - https://github.com/bottlerocket-os/bottlerocket-update-operator
  - https://kured.dev/docs/operation/
  - https://github.com/kubereboot/kured/blob/main/cmd/kured/main.go
