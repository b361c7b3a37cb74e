severity: warning
meaning: harm
confidence: medium
for: { zone: zone, workload: workload }
when: >-
  zone.away == zone.size && zone.zones > 1 && zone.size > 1 && workload.kind == "StatefulSet" &&
  "persistentVolumeClaim" in workload.volumes && workload.initialNodes.exists(node, node in zone.nodes)
say: >-
  step {{zone.step}} disrupts all {{zone.size}} nodes in zone {{zone.name}}: pods of {{workload.name}} with volumes
  there stay Pending until one returns
identity: '{{zone.step}} {{zone.size}} {{zone.name}} {{workload.name}}'
blame:
  zone: "every node of {{zone.name}}"
  workload.volumes: "bound to its zone"
why: |
  A step disrupts every node in a zone that holds volumes. A pod that uses a zonal cloud disk can run only in that zone.
  While all its nodes are cordoned or down, the pod stays Pending regardless of capacity elsewhere.
fix: |
  Use smaller batches so that one node in the zone stays schedulable, or add a node there first.
unless: |
  Volumes that any node may attach (network file systems, storage that is replicated over zones).
sources:
  - https://kubernetes.io/docs/setup/best-practices/multiple-zones/#storage-access-for-zones
  - https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
