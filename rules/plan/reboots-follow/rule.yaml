severity: warning
meaning: doubt
confidence: low
for: { step: step, workload: workload }
when: >-
  (step.upgradesPackages || "requests-reboot" in step.effects) && !step.thenRebooted &&
  (workload.name.endsWith("/kured") || workload.name == "kured" || (has(workload.images) && workload.images.exists(image, image.contains("/kured:")))) &&
  !(workload.idleFrom <= step.at && step.at < workload.idleTo) &&
  !("pauses-kured" in step.effectsBefore)
say: >-
  {{workload.name}} may drain and reboot nodes after step {{step.id}}: these reboots are not simulated
identity: '{{workload.name}} {{step.id}}'
blame:
  step.command: 'may make a reboot necessary'
  workload: "reboots them"
why: |
  Package updates trigger reboots outside the plan. Packages such as kernels create /var/run/reboot-required. Within an
  hour, kured starts draining and rebooting nodes in turn, including the control plane. This ignores the plan's gates
  and usually runs after its window. A blocking PodDisruptionBudget stalls all reboots or is overridden after a timeout.
fix: |
  Lock kured and reboot the nodes in the plan, with gates. Or simulate kured with steps (each: drain, reboot, uncordon),
  and configure its schedule and blocking alerts.
unless: |
  Later steps reboot the same nodes, or kured is locked, removed from its nodes or scaled to zero first.
inferred: |
  An installed package is assumed to require a reboot. Kernels do, but most packages do not.
sources:
  - https://kured.dev/docs/operation/
  - https://kured.dev/docs/configuration/
