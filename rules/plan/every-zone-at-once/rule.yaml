severity: warning
meaning: advice
confidence: high
for: { plan: plan }
when: >-
  plan.widest != "" && plan.zones > 1 && plan.mostZones == plan.zones
say: >-
  step {{plan.widest}} stops nodes in {{plan.zones == 2 ? "both" : "all " + string(plan.zones)}} zones at the same time
identity: '{{plan.widest}} {{plan.zones == 2 ? "both" : "all " + string(plan.zones)}}'
blame:
  plan.widest: "{{plan.zones == 2 ? 'both' : 'all ' + string(plan.zones)}} zones"
why: |
  One batch stops nodes in every zone. Quorums, zonal volumes and replicas designed to survive one zone failure are
  disrupted in all zones together. A faulty patch also reaches every zone before you can detect it.
fix: |
  Work on one zone at a time, with a health check between zones.
unless: |
  Each batch leaves at least one zone untouched, or the cluster has one zone.
sources:
  - https://kubernetes.io/docs/setup/best-practices/multiple-zones/
  - https://docs.aws.amazon.com/wellarchitected/latest/reliability-pillar/implement-change.html
