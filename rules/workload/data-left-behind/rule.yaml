severity: 'data.everyCopy ? "error" : "warning"'
meaning: harm
confidence: medium
for: { step: step, data: abandonedData }
when: >-
  step.action in ["replace", "remove"] && data.step == step.id && data.reached && data.onNodes &&
  !("deletes-volume-claims" in step.effectsBefore)
say: >-
  {{data.everyCopy ? "the plan deletes every node with local data of " + data.name + ":
  the data is lost unless it is replicated between steps" : "step " + step.id + " deletes a node with local data of " +
  data.name + ": the pod stays Pending or starts empty"}}
identity: >-
  {{data.everyCopy ? "the plan " + data.name + ": none is left," : step.id + " takes a node " +
  data.name + ": the pod"}}
blame:
  data.onNodes: "bound to its node"
  step: 'deletes the node'
why: |
  The plan deletes a node that holds workload data. local and hostPath volumes exist on one host. A pod with a local
  volume stays Pending after its node is replaced, even if the new node has the same name. A pod with hostPath starts
  with an empty directory. If all its nodes are deleted, even one at a time, the data is lost unless the application
  replicates it in between.
fix: |
  Decommission the replica and wait until its data is copied. Then delete its PersistentVolumeClaim and the node.
unless: |
  An earlier command deletes the claim (kubectl delete pvc), or the data is known to be replicated elsewhere. Include
  PersistentVolumes in the input, because a claim alone does not show that storage is local.
sources:
  - https://kubernetes.io/docs/concepts/storage/volumes/#local
  - https://kubernetes.io/docs/concepts/storage/volumes/#hostpath
