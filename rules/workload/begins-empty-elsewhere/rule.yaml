severity: warning
meaning: harm
confidence: low
for: { step: step, data: abandonedData }
when: step.action == "drain" && data.step == step.id && data.kind == "StatefulSet" && data.reached && data.onNodes
say: >-
  step {{step.id}} moves {{data.name}} away from its hostPath data: the pod may start with an empty directory
identity: '{{step.id}} {{data.name}},'
blame:
  data.onNodes: 'hostPath volume'
  step: "moves the pod"
why: |
  A pod with hostPath data moves to another node. hostPath does not restrict scheduling. On the new node, the directory
  is empty or contains data from an earlier pod. A database then serves missing or stale data without an error.
fix: |
  Pin the pod with a kubernetes.io/hostname nodeSelector or a local PersistentVolume, and schedule its downtime. Or copy
  the data first.
unless: |
  The pod cannot leave its node, its replicas copy the data, or the directory holds only files such as logs and sockets.
inferred: |
  The StatefulSet is assumed to store application data in the hostPath volume.
sources:
  - https://kubernetes.io/docs/concepts/storage/volumes/#hostpath
