severity: info
meaning: harm
confidence: high
for: { step: step, client: reachedComponent }
when: >-
  client.step == step.planStep && step.action == "restart" && step.component == "kube-proxy" && client.component == "kube-proxy" &&
  affected("conntrackStartRace", client.version) &&
  !("deletes-conntrack-entries" in step.effectsAfter)
say: >-
  UDP clients that reuse a source port may lose connectivity when step {{step.id}} restarts kube-proxy
  {{client.version}}
identity: 'kube-proxy {{client.version}} {{step.id}}'
blame:
  step: 'restarts here'
  client.version: 'can leave stale conntrack entries at startup'
why: |
  UDP flows opened while kube-proxy starts can be dropped. Until the Service rules exist, packets pass untranslated and
  conntrack records them that way. A client that reuses its source port, such as a single-socket resolver, then never
  reaches a pod.
fix: |
  After the restart, run `conntrack -L -p udp --dport 53` and delete unreplied entries for the DNS Service's cluster IP
  with conntrack -D. The bug is fixed in 1.28.14, 1.29.9, 1.30.5, 1.31.1 and 1.32.
unless: |
  A later command runs conntrack -D, or clients use a new source port for each query.
sources:
  - https://github.com/kubernetes/kubernetes/pull/126532
  - https://github.com/kubernetes/kubernetes/pull/126689
  - https://github.com/kubernetes/kubernetes/pull/126692
  - https://github.com/kubernetes/kubernetes/pull/126688
  - https://github.com/kubernetes/kubernetes/pull/126687
