failOn: review-first
ignores:
  - { rule: input/plan, plan: patch.sh, cluster: prod, command: 'ssh <node> sudo /opt/harden.sh', doubt: 'f82d8e407d0f7a52f2e27409d3120001', reason: agreed }
  - { rule: input/plan, plan: patch.sh, cluster: prod, command: './notify.sh begin CHG-*', doubt: 'ce69e5f97a1464e6d104b8245de00000', reason: agreed }
  - { rule: outage/service-unreachable, plan: patch.sh, cluster: prod, target: shop/orders, downtime: 2m, severity: warning, reason: agreed }
  - { rule: plan/uncordoned-too-early, plan: patch.sh, cluster: prod, finding: '6a56d56d5fbb415cd535896233d60001', severity: warning, reason: agreed }
