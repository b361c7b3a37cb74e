severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, component: reachedComponent }
when: >-
  component.step == upgrade.planStep && component.component in upgrade.reaches &&
  size(removedFlags(component.component, upgrade.to, component.flags)) > 0
say: >-
  {{component.component}} {{upgrade.to}} does not start with --{{removedFlags(component.component, upgrade.to,
  component.flags).join(", --")}}
identity: '{{component.component}} {{upgrade.to}} --{{removedFlags(component.component, upgrade.to, component.flags).join(", --")}}'
blame:
  component.flags: 'removed flag'
  upgrade: 'upgrades to {{upgrade.to}}'
why: |
  A component uses a flag that the new version removed. It prints its usage and exits at every start. The kubelet, API
  server, controller manager or scheduler stays down after the upgrade. If kube-proxy is affected, Service rules become
  stale.
fix:
  - First remove the flag from the component's configuration.
  - when: component.component == "kubelet" && cluster.installer in ["kubeadm", "kubespray"]
    say: With kubeadm, the kubelet's flags are in /var/lib/kubelet/kubeadm-flags.env and its systemd unit.
  - when: '!(component.component in ["kubelet", "kube-proxy"]) && cluster.installer in ["kubeadm", "kubespray"]'
    say: With kubeadm, the flags of the control plane are in the static pod manifests and the kubeadm-config ConfigMap.
unless: |
  Only command-line flags are checked, not their equivalents in configuration files.
sources:
  - https://github.com/kubernetes/kubernetes/pull/80043
  - https://github.com/kubernetes/kubernetes/pull/97252
  - https://github.com/kubernetes/kubernetes/pull/106860
  - https://github.com/kubernetes/kubernetes/pull/106865
  - https://github.com/kubernetes/kubernetes/pull/114017
  - https://github.com/kubernetes/kubernetes/pull/115840
  - https://github.com/kubernetes/kubernetes/pull/122082
  - https://github.com/kubernetes/kubernetes/pull/130161
  - https://github.com/kubernetes/kubernetes/pull/130162
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.27.md
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.35.md
