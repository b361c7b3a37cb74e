severity: error
meaning: harm
confidence: high
for: { skew: skew }
when: >-
  skew.component in ["kube-controller-manager", "kube-scheduler"] && skew.ahead > 0 && skew.step != ""
say: >-
  {{skew.component}} {{skew.version}} is newer than kube-apiserver {{skew.oldest}} from {{clock(skew.at)}}
identity: '{{skew.component}} {{skew.version}} kube-apiserver {{skew.oldest}} {{clock(skew.at)}}'
blame:
  skew.step: "newer than kube-apiserver {{skew.oldest}}"
why: |
  A controller is newer than an API server that it can reach. It may use fields and API versions that the older server
  does not support, and data can be dropped silently. Through a load balancer, it can reach any API server.
fix: |
  Upgrade every kube-apiserver first, then the controller manager and the scheduler.
unless: |
  Controllers use only their local API server and are upgraded after it, as with kubeadm 1.20 and later, k3s and RKE2.
sources:
  - https://kubernetes.io/releases/version-skew-policy/#kube-controller-manager-kube-scheduler-and-cloud-controller-manager
  - https://github.com/kubernetes/kubernetes/pull/94398
