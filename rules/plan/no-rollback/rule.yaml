severity: warning
meaning: advice
confidence: high
for: { plan: plan, upgrade: upgrade, cluster: cluster }
when: >-
  "kube-apiserver" in upgrade.reaches && upgrade.minors > 0 && plan.rollbacks == 0 && !cluster.managed
say: >-
  the control-plane upgrade to {{upgrade.to}} has no rollback procedure
identity: '{{upgrade.to}},'
blame:
  upgrade: 'no rollback'
why: |
  A minor upgrade of the control plane has no rollback procedure. Rollback is not automatic, because the old version may
  not read migrated storage. Recovery can take hours without a documented backup, order of steps and point of no return.
fix: |
  Set rollback on the step to a command or runbook link, and rehearse it on a copy of the cluster.
unless: |
  The upgrade is a patch, or a provider manages the control plane.
sources:
  - https://kubernetes.io/releases/version-skew-policy/
  - https://www.reddit.com/r/RedditEng/comments/11xx5o0/you_broke_reddit_the_piday_outage/
