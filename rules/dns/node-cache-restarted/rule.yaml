severity: '"ipvs" in cluster.kubeProxyModes ? "warning" : "info"'
meaning: harm
confidence: medium
for: { step: step, cluster: cluster }
when: >-
  step.action in ["rollout", "apply"] && ["/node-local-dns", "/nodelocaldns"].exists(name, ("/" + step.workload).endsWith(name)) ||
  step.action in ["restart", "upgrade"] && step.component == "node-local-dns" && !step.drained
say: >-
  step {{step.id}} restarts NodeLocal DNSCache: lookups {{"ipvs" in cluster.kubeProxyModes ? "fail" : "may fail"}} on each
  node until its new pod is ready
identity: '{{step.id}}'
blame:
  step: 'one pod per node'
why: |
  Restarting NodeLocal DNSCache interrupts DNS on each node. Pods query only the cache pod on their own node. If it
  exits without removing its packet rules, queries are dropped until its replacement starts. The DNS Service can act as
  a fallback only with kube-proxy in iptables mode. In IPVS mode, the cache cannot listen on the Service's address.
fix:
  - say: 'Use maxUnavailable: 1 and drain nodes with sensitive workloads first.'
  - when: cluster.kubeProxyModes.all(mode, mode == "iptables")
    say: Make the cache listen on the DNS Service address too, so that the Service acts as a fallback.
unless: |
  Clusters without NodeLocal DNSCache, and drained nodes.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/nodelocaldns/
  - https://github.com/kubernetes/enhancements/tree/master/keps/sig-network/1024-nodelocal-cache-dns
