failOn: review-first
ignores:
  - { rule: input/plan, plan: plan.sh, cluster: prod, command: 'ssh <node> sudo /opt/flash.sh ${image}', doubt: '3e382ca6489a61e7da714c4cc6460001', reason: agreed }
