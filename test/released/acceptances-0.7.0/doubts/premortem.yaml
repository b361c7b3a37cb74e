failOnDoubt: true
ignores:
  # Agreed with the hardware team.
  - rule: input/plan
    doubt: '3abc2fb17d5e050a'
    reason: the tool only stages the firmware
    owner: sre
    ticket: OPS-7
    until: '2031-01-31'
tolerate:
  - { workloads: [shop/cart], downtime: 2m, dataLoss: true, reason: a cache, until: '2031-01-31' }
  - { namespaces: [dev-*], downtime: any, dataLoss: true, reason: not production }
