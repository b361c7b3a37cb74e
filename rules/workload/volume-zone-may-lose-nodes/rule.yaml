severity: warning
meaning: harm
confidence: medium
for: { update: poolWorkload }
when: update.poolSize < update.poolZones && size(update.volumeZones) > 0
say: >-
  step {{update.step}} replaces a pool of {{plural(update.poolSize, "node")}} that spans {{update.poolZones}} zones:
  a pod of {{update.workload}} stays Pending if the zone of its volume ({{update.volumeZones.join(", ")}}) gets no new node
identity: '{{update.step}} {{update.workload}}'
blame:
  update: 'fewer nodes than zones'
  update.workload: 'has zonal volumes'
why: |
  A replaced node pool may have no node in the zone of a volume. A pool with fewer nodes than zones leaves some zones empty,
  and volumes do not influence which ones. A pod can run only in the zone of its volume.
fix: |
  Scale the pool to at least one node per zone before the update, or use one pool per zone.
unless: |
  An autoscaler can add a node in that particular zone.
sources:
  - https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html
  - https://github.com/freelawproject/courtlistener/issues/3245
