severity: warning
meaning: harm
confidence: medium
for: { balancer: emptiedBalancer }
when: 'true'
say: >-
  external traffic to {{balancer.service}} may fail: after step {{balancer.step}}, every node is
  {{balancer.action == "label" ? "excluded from load balancers" : "cordoned, and the service controller removes cordoned nodes before 1.19"}}
identity: '{{balancer.step}} {{balancer.service}}'
blame:
  balancer: 'excludes the last node'
  balancer.service: 'its load balancer targets nodes'
why: |
  A cloud load balancer loses all its targets, although the pods keep running. The service controller removes nodes with the label
  node.kubernetes.io/exclude-from-external-load-balancers, and before Kubernetes 1.19 also cordoned nodes.
fix: |
  Exclude or cordon one batch at a time, or add the new nodes first.
unless: |
  The load balancer targets pod addresses, or its controller ignores the label.
sources:
  - https://github.com/kubernetes/kops/issues/5211
  - https://github.com/kubernetes/kubernetes/pull/90823
