failOn: review-first
ignores:
  - { rule: input/plan, plan: plan.sh, cluster: prod, command: ['echo Tr0ub4dor-horse', 'base64', './register.sh --password ${output}'], doubt: '68e45491e16fc1be6794d46d49600000', reason: agreed }
