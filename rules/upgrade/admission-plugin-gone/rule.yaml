severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, component: reachedComponent }
when: >-
  component.step == upgrade.planStep && "kube-apiserver" in upgrade.reaches && component.component == "kube-apiserver" &&
  size(removedAdmission(upgrade.to, flag(component.flags, "enable-admission-plugins") + "," +
  flag(component.flags, "disable-admission-plugins"))) > 0
say: >-
  kube-apiserver {{upgrade.to}} does not start with the admission plugin {{removedAdmission(upgrade.to,
  flag(component.flags, "enable-admission-plugins") + "," +
  flag(component.flags, "disable-admission-plugins")).join(", ")}}
identity: >-
  kube-apiserver {{upgrade.to}} {{removedAdmission(upgrade.to, flag(component.flags, "enable-admission-plugins") + "," +
  flag(component.flags, "disable-admission-plugins")).join(", ")}}
blame:
  component.flags: 'removed plugin'
  upgrade: 'upgrades to {{upgrade.to}}'
why: |
  The API server is configured with a removed admission plugin. Each upgraded server exits if a flag enables or disables
  an unknown plugin. PodSecurityPolicy was removed in 1.25, SecurityContextDeny in 1.30, and PersistentVolumeLabel in
  1.31.
fix:
  - >-
    Before upgrading, deploy the plugin's replacement and remove the plugin from --enable-admission-plugins and
    --disable-admission-plugins.
  - when: cluster.installer == "kubeadm"
    say: With kubeadm, these flags are apiServer.extraArgs in the kubeadm-config ConfigMap.
unless: |
  Neither flag names the plugin. Default plugins need no action.
sources:
  - https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/server/options/admission.go
  - https://github.com/kubernetes/kubernetes/pull/109798
  - https://github.com/kubernetes/kubernetes/pull/122612
  - https://github.com/kubernetes/kubernetes/pull/124505
  - https://github.com/kubernetes/kubernetes/pull/94090
