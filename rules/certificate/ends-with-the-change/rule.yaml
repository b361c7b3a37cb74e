severity: 'certificate.days < 0.0 ? "error" : "warning"'
meaning: harm
confidence: high
for: { plan: plan, certificate: certificate }
when: >-
  (certificate.days < 0.0 || plan.touchesControlPlane && certificate.days < (plan.dated ? 1.0 : 7.0)) && !("renews-certificates" in plan.effects) &&
  !certificate.renewed
say: >-
  certificate {{certificate.name}}{{certificate.node == "" ? "" : " on " + certificate.node}} expires {{certificate.notAfter}}, {{certificate.days < 0.0 ? "before the plan ends" :
  plan.dated ? "within a day after the plan ends" : "within a week, and the plan has no start date"}}
identity: >-
  {{certificate.name}} {{certificate.notAfter}}, {{certificate.days < 0.0 ? "before the plan" : plan.dated ? "within a day" :
  "within a week,"}}
blame:
  certificate: 'expiry date'
why: |
  A certificate expires during or shortly after the maintenance. A running component may keep working but fail once the
  plan restarts it. Losing the API server also prevents renewal through the API. If its serving certificate expires,
  every new connection fails, including those of rebooted workers. For a plan without a start date, this is reported
  from one week before expiry, like the standard Kubernetes alerts.
fix:
  - when: cluster.installer in ["kubeadm", "kubespray"]
    say: Run `kubeadm certs renew all` first, restart the static pods, and verify with `kubeadm certs check-expiration`.
  - when: has(cluster.installer) && cluster.installer in ["k3s", "rke2"]
    say: On k3s and RKE2, restart the service on the certificate's node first, which renews the certificates.
  - when: has(cluster.installer) && !(cluster.installer in ["kubeadm", "kubespray", "k3s", "rke2"])
    say: Renew the certificate first, with the procedure of your platform.
unless: |
  The plan runs kubeadm certs renew, or renews it by a kubeadm upgrade or a restart of k3s or RKE2 on that node. The kubelet
  rotates the certificate, or it expires after a plan that touches no control-plane node.
sources:
  - https://github.com/kubernetes-monitoring/kubernetes-mixin/blob/master/alerts/kube_apiserver.libsonnet # the week: certExpirationWarningSeconds
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
