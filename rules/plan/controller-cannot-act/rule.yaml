severity: 'controller.state == "not-ready" && !controller.mayBeRepaired ? "error" : "warning"'
meaning: harm
confidence: medium
for: { controller: controller }
when: controller.state != "running"
say: >-
  step {{controller.step}} needs {{controller.name}}, {{controller.state == "not-ready" ? "which has no Ready pod at that time" :
  controller.state == "absent" ? "which the cluster does not have" : "which may not act because " + controller.lock}}
identity: '{{controller.step}} {{controller.name}} {{controller.state}}'
blame:
  controller: 'only asks the controller for the work'
  controller.name: '{{controller.state == "not-ready" ? "no Ready pod" : "carries out the step"}}'
why: |
  A step relies on a controller that is not running or is locked. The command only writes an object or a file, so it
  succeeds although no node is drained, upgraded or replaced. Later steps then act on nodes that are not prepared. The
  work starts unattended once the controller can act again, which may be after the window.
fix:
  - when: controller.state == "not-ready"
    say: Make the controller Ready before this step, for example by uncordoning the node that it must run on.
  - when: controller.state == "absent"
    say: Install the controller before this step.
  - when: controller.state == "locked"
    say: Find out who has locked or paused the controller, and release it before this step.
unless: |
  The input does not show the controller, and is no snapshot of all workloads. Karpenter and Cluster API may run outside
  the cluster, so their absence is never reported. Only the start of the work is checked. A lock of kured has expired
  when the plan begins. A controller without a Ready pod is only a warning after a step that may have repaired it.
sources:
  - https://github.com/vitobotta/hetzner-k3s/issues/769
  - https://github.com/rancher/system-upgrade-controller/blob/master/pkg/upgrade/plan/plan.go
  - https://github.com/medik8s/node-maintenance-operator/blob/main/internal/controller/nodemaintenance_controller.go
