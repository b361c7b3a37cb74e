severity: 'size(departure.left) * 2 >= cluster.controlPlaneNodes ? "error" : "warning"'
meaning: harm
confidence: low
for: { departure: departure, cluster: cluster }
when: >-
  cluster.controlPlaneNodes > 1 && !departure.memberRemoved && cluster.etcdTopology == "stacked" && !cluster.managed &&
  cluster.keeper == "" && (!has(cluster.installer) || cluster.installer in ["kubeadm", "kubespray", "k0s"] ||
  cluster.installer in ["k3s", "rke2"] && departure.action == "remove" && departure.abrupt)
say: >-
  step {{departure.step}} {{departure.action}}s {{departure.node}} without removing its etcd member{{departure.action ==
  "replace" ? " first" : ""}}: {{size(departure.left) * 2 >= cluster.controlPlaneNodes ? "etcd loses quorum with " +
  plural(size(departure.left), "dead member") : "the dead member still counts toward quorum"}}
identity: >-
  {{departure.step}} {{departure.action}}s {{departure.node}}, member{{departure.action == "replace" ? " first" : ""}}:
  {{size(departure.left) * 2 >= cluster.controlPlaneNodes ? "with " + string(size(departure.left)) + " dead members" : "it stays"}}
blame:
  departure: 'its etcd member is not removed'
  cluster.etcdTopology: "etcd runs on these nodes"
explains: [etcd-no-quorum, api-unavailable]
why: |
  A deleted control-plane node remains an etcd member. Quorum is calculated from the member list, including dead
  members. `kubeadm join` checks every member and fails with "etcd cluster is not healthy". Since 1.33.12, 1.34.8,
  1.35.5 and 1.36.1, kubeadm needs only a healthy majority, but etcd before 3.5.30 and 3.6.11 still rejects the join. If
  it succeeds, quorum becomes three of four. Removing the next node then stops all API writes.
fix:
  - >-
    Add an etcd-member remove step first, and an etcd-healthy gate before the next node. To remove a member manually,
    use `etcdctl member remove` after the old node has stopped.
  - when: cluster.installer in ["kubeadm", "kubespray"]
    say: Or use `kubeadm reset` on the old node while it runs.
  - when: has(cluster.installer) && cluster.installer in ["k3s", "rke2"]
    say: On k3s and RKE2, delete the Node.
unless: |
  A step removes the member, or a command may do so. Cluster API or a provider manages the control plane. The
  distribution removes the member or restores it from its disk; k3s and RKE2 remove it when the Node is deleted.
inferred: |
  The replacement is assumed not to run `kubeadm reset`, because the plan does not mention it.
sources:
  - https://github.com/k3s-io/k3s/blob/master/pkg/etcd/member_controller.go
  - https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  - https://etcd.io/docs/v3.5/faq/#should-i-add-a-member-before-removing-an-unhealthy-member
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/generated/kubeadm_reset/kubeadm_reset_phase_remove-etcd-member
  - https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/etcd/local.go
  - https://github.com/weaveworks/wksctl/issues/284
