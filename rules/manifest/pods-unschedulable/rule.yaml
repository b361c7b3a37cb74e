severity: 'workload.nodeAutoscaler || (workload.lacksCapacity && workload.priority > 0) ? "warning" : "error"'
meaning: harm
confidence: high
for: { workload: manifestWorkload }
when: workload.unschedulable > 0
say: >-
  {{workload.unschedulable}} of {{workload.replicas < 0 ? workload.unschedulable : workload.replicas}} pods of {{workload.name}}
  cannot be scheduled: {{workload.reason}}{{workload.nodeAutoscaler ? " (the node autoscaler may add a node)" :
  workload.lacksCapacity && workload.priority > 0 ? " (they may preempt other pods)" : ""}}
identity: '{{workload.name}}'
blame:
  workload.unschedulable: fits on no node
why: |
  The pods of a manifest fit on no node of the snapshot. The rollout stalls, and pods that are evicted later stay Pending. This
  is a warning if a node autoscaler or preemption may make room.
fix: |
  Correct the selector, affinity, tolerations or requests. If nodes were added, collect a new snapshot.
unless: |
  There is no snapshot.
sources:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
