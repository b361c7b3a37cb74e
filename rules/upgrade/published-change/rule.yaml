severity: 'change.severity == "error" ? "error" : "warning"'
meaning: harm
confidence: medium
for: { change: publishedChange }
when: change.rule == "upgrade/published-change" && change.isKnown
say: '{{change.message}}'
identity: 'changes/{{change.component}} {{change.id}}'
why: |
  The new version of a component changes something that this cluster uses. The change is from the component's upgrade
  notes, and the finding names the objects that use it. Changes whose use no snapshot shows are not checked.
fix: |
  Before this step, apply the remedy that the finding names.
unless: |
  A values file of the Helm release, or a ConfigMap that the input lacks, already has the setting that the remedy names.
sources:
  - https://github.com/coredns/coredns/tree/master/notes
  - https://github.com/kubernetes/ingress-nginx/tree/main/changelog
  - https://github.com/cilium/cilium/blob/main/Documentation/operations/upgrade.rst
  - https://github.com/tigera/docs/tree/main/calico_versioned_docs
  - https://github.com/containerd/containerd/blob/main/docs/containerd-2.0.md
