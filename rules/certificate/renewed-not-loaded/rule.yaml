severity: warning
meaning: harm
confidence: high
for: { step: step, component: reachedComponent }
when: >-
  component.step == step.planStep && component.component == "kube-apiserver" && step.action == "run" && !(step.mode in ["graceful", "abrupt"]) &&
  "renews-certificates" in step.effects &&
  !["host", "cluster", "control-plane"].exists(all, all in component.thenRestarted) &&
  !["kube-apiserver", "kube-controller-manager", "kube-scheduler"].all(one, one in component.thenRestarted) &&
  !("restarts-static-pods" in step.effects + step.effectsAfter)
say: >-
  step {{step.id}} renews certificates, but no later step restarts {{["kube-apiserver", "kube-controller-manager",
  "kube-scheduler"].filter(one, !(one in component.thenRestarted)).join(", ")}} to load them
identity: >-
  {{step.id}} {{["kube-apiserver", "kube-controller-manager", "kube-scheduler"].filter(one, !(one in
  component.thenRestarted)).join(", ")}}
blame:
  step: 'the new certificates are not loaded'
why: |
  The control plane is not restarted after certificate renewal. kubeadm certs renew only writes files, and the
  components do not reload all of them. The API server, controller manager or scheduler fails when the old certificates
  expire, although kubeadm certs check-expiration shows the new dates. Restarting the kubelet does not restart these
  static pods.
fix:
  - 'Restart these components and etcd on one control-plane node at a time. Use action: restart, or reboot the node.'
  - when: cluster.installer in ["kubeadm", "kubespray"]
    say: Or move the manifests out of /etc/kubernetes/manifests for 20s.
unless: |
  A later step restarts all three components (also through manifests, crictl or docker), upgrades the control plane or
  reboots the nodes. Only kubeadm renewals are checked.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#manual-certificate-renewal
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/generated/kubeadm_certs/kubeadm_certs_renew_all/
