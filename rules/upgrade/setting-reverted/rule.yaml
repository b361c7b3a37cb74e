severity: 'rewrite.grade == "error" && rewrite.unless != "" ? "warning" : rewrite.grade'
meaning: harm
confidence: high
for: { rewrite: rewrite }
when: rewrite.kind != "image" && rewrite.setting != ""
say: >-
  {{rewrite.writer}} {{rewrite.change}} of {{rewrite.where}}{{rewrite.unless == "" ? "" : ", unless " + rewrite.unless}}:
  {{rewrite.consequence}}
identity: '{{rewrite.component}}/{{rewrite.setting}}'
blame:
  rewrite.setting: 'runs now'
  rewrite.writer: 'the stored configuration'
  rewrite: 'writes {{rewrite.component}} again'
why: |
  An upgrade undoes what was changed by hand. kubeadm generates the static Pods, the kubelet's configuration, kube-proxy and CoreDNS again
  from its ConfigMaps, and does not read the running ones. An edit of those ConfigMaps that was never applied takes effect too.
fix: |
  Before the upgrade, store the running setting in the installer's configuration.
unless: |
  The change is intended, or your own automation passes patches to kubeadm or restores the setting. Images, resource requests and the
  timing of probes are not compared.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/
  - https://github.com/kubernetes/kubeadm/issues/2867
