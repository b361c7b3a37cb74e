severity: warning
meaning: advice
confidence: low
for: { crowd: crowd }
when: >-
  !crowd.spread && crowd.servers > 2 && crowd.nodes * double(crowd.servers - 1) >= 1.4 * double(crowd.total)
say: >-
  ~{{string(int(crowd.nodes))}} of {{string(crowd.total)}} nodes reconnect to the API server on {{crowd.server}} and are
  not rebalanced
identity: '~{{string(int(crowd.nodes))}} {{string(crowd.total)}} {{crowd.server}},'
blame:
  crowd: 'moves the last of these clients to {{crowd.server}}'
  crowd.spread: '--goaway-chance is not set'
why: |
  Most clients end up on one API server. Clients of a stopped server reconnect elsewhere and stay there. The servers
  restarted first collect most connections, and the last has none. One server then carries much more than the load
  expected after a single failure, and its capacity is unknown. An overloaded server returns 429, which does not make
  clients switch.
fix:
  - when: cluster.version.atLeast("1.18")
    say: Set --goaway-chance=0.001 first (1.18 and later, behind a load balancer) to rebalance clients within minutes.
  - Or continue only while the busiest server is healthy, and restart it separately at the end.
unless: |
  The cluster has fewer than 1,000 nodes, --goaway-chance is set, or the load balancer uses least connections (HAProxy
  leastconn).
inferred: >-
  The control plane is assumed to be sized for the loss of only one API server.
sources:
  - https://github.com/kubernetes/kubernetes/issues/48610
  - https://github.com/kubernetes/kubernetes/pull/88567
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
