severity: warning
meaning: harm
confidence: low
inferred: The name and the mount path of the volume suggest data. Its content is not known.
for: { harm: podHarm }
when: harm.kind == "pod-data"
say: '{{harm.description}}'
identity: 'workload/{{harm.workload}}'
blame:
  harm.workload: 'does not follow its pod'
why: |
  One replica of a StatefulSet may lose the data in its emptyDir. An emptyDir is deleted with its pod. Likewise,
  a pod of any workload leaves a hostPath behind when it moves to another node. The volume
  looks like data, and nothing shows that a new replica copies the data from the others. This is checked for a plan
  with one drain, and by waves.
fix: |
  Move the data to a PersistentVolumeClaim or back it up first, unless it can be rebuilt.
unless: |
  The data is a cache: tolerate the data loss of the workload.
sources:
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
  - https://kubernetes.io/docs/concepts/storage/volumes/#hostpath
