severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "node-not-ready"
say: >-
  {{outage.fraction < 1.0 ? "at least 1 node" : outage.atOnce < outage.nodes ? "up to " + share(outage.atOnce,
  outage.total, outage.exact) + " at a time" : share(outage.nodes, outage.total, outage.exact)}} {{outage.certainty ==
  "possible" ? "may" : "will"}} become NotReady {{outage.endless ? "from " + clock(outage.from) + (outage.apiGone ? "
  until the API is available" : outage.endpointGone ? " until the kubelet's API endpoint is back" :
  " until the kubelet is restarted") : timespan(outage.from, outage.to, outage.times,
  outage.longest)}}{{outage.fraction < 1.0 ? " (" + share(outage.nodes, outage.total, outage.exact) + " at risk)" : ""}}
identity: >-
  {{outage.fraction < 1.0 ? "at least" : outage.atOnce < outage.nodes ? "up to " + share(outage.atOnce, outage.total, outage.exact)
  + " at a time" : share(outage.nodes, outage.total, outage.exact)}} {{outage.certainty == "possible" ? "may go NotReady" :
  "go NotReady"}}, {{outage.endless ? clock(outage.from) + (outage.apiGone ? " until the API" : " until the kubelet") :
  between(outage.from, outage.to, outage.times, outage.longest)}}{{outage.fraction < 1.0 ? "; " + share(outage.nodes, outage.total,
  outage.exact) + " are exposed" : ""}}
why: |
  Nodes that are not under maintenance become NotReady. Their heartbeats fail for longer than the node monitor grace
  period (40s up to Kubernetes 1.31, 50s since 1.32). Their pods are removed from Service endpoints and evicted five
  minutes later, unless every node in every zone is NotReady. This also happens when the only load balancer is down and
  kube-controller-manager uses its local API server (kubeadm 1.20 and later). Since 1.24, and in some 1.23 releases, the
  kubelet relies on the HTTP/2 health check, which closes a dead connection 45s after the last heartbeat. With a 40s
  grace period, the node is NotReady for 10s to 20s. Kubernetes 1.32 raised the default for this reason
  (kubernetes#126287).
fix:
  - causes: [network-cut]
    when: '!("half-open" in outage.causes) && !("no-backend" in outage.causes)'
    say: Drain the nodes before the network cut.
  - causes: [kubelet-stopped]
    say: Start the kubelet again before the node monitor grace period expires.
  - causes: [runtime-stopped]
    say: Start the container runtime again immediately.
  - causes: [kubelet-stopped, runtime-stopped]
    say: Or drain the node first, and uncordon it only after that start.
  - causes: [connection-pool]
    say: Upgrade kubelets affected by kubernetes#87615 first, or restart those that log "use of closed network connection".
  - causes: [host-stopped]
    when: '"half-open" in outage.causes && !outage.endpointGone && !("no-backend" in outage.causes)'
    say: Stop API servers gracefully.
  - causes: [half-open]
    when: >-
      cluster.version.olderThan("1.32") && !cluster.managed && !outage.endpointGone && !("connection-pool" in outage.causes) && !("no-backend"
      in outage.causes)
    say: In an earlier change, set --node-monitor-grace-period=50s on kube-controller-manager, the default since 1.32.
  - causes: [own-endpoint]
    say: Point the kubelets at a load balancer before the change.
  - causes: [no-backend]
    when: cluster.controlPlaneNodes != 1
    say: 'Keep the load balancer and one of its members in service: fail over a load balancer before stopping it.'
  - causes: [process-stopped]
    when: '"local-api-server" in outage.causes'
    say: Start the stopped component again within the node monitor grace period.
  - causes: [etcd-defragmented]
    say: Compact etcd first, so that each defragmentation ends within the node monitor grace period.
  - causes: [local-api-server]
    say: Or point the kubelets of the control plane at the load balancer.
unless: |
  Nodes that the plan stops, and drained nodes whose kubelet it stops, are not counted. Periods of up to one minute are
  a warning while other nodes are Ready: pods keep running, and only Services without other endpoints fail. Undrained nodes
  that a step cuts off the network are a warning. If a step stops the kubelet or the local API server of a node for a
  limited time, that is informational where nothing relies on the node. It must be known to run only static Pods,
  DaemonSets whose Services have no users, and DNS pods while another one answers. The cluster must have no
  MachineHealthCheck.
sources:
  - https://github.com/kubernetes/kubernetes/issues/87615
  - https://github.com/kubernetes/kubernetes/issues/121793
  - https://github.com/kubernetes/kubernetes/pull/126287
  - https://github.com/kubernetes/kubernetes/pull/108107
  - https://github.com/kubernetes/kubernetes/pull/94398
  - https://kubernetes.io/docs/concepts/architecture/nodes/#condition
