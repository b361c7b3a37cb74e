failOn: review-first
ignores:
  - { rule: outage/service-unreachable, plan: drain.sh, clusterUid: '5d1c0b1e-0000-4000-8000-000000000001', target: shop/web, downtime: 2m, severity: warning, reason: agreed }
