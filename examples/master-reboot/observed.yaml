# What was observed while the plan ran. test/examples/incidents.test.ts holds the prediction against it.
apiVersion: premortem.dev/v1alpha1
kind: Observation
metadata: { name: master-reboot }
spec:
  rules: [balancer/keeps-dead-connections, dns/replicas-on-control-plane, kube-proxy/dead-watch, kubelet/dead-connection-pool, outage/api-unavailable, outage/dns-resolution, outage/etcd-no-quorum, outage/node-not-ready, outage/service-routing-stale, plan/no-proof-between-masters]
  facts:
    - what: applications got DNS errors while the plan ran
      source: https://github.com/kubernetes/kubernetes/issues/107266
      confidence: high
      expect: { kind: dns-resolution, because: [kube-proxy/dead-watch], certainty: likely }
    - what: the errors went away by themselves, about 30 minutes later
      source: https://github.com/kubernetes/kubernetes/issues/107266
      confidence: high
      expect: { kind: dns-resolution, to: 30m, tolerance: 4m, ends: true, certainty: likely }
    - what: kube-proxy's connection stayed established until the F5 relayed a reset, about 30 minutes after its master failed
      source: https://github.com/kubernetes/kubernetes/issues/107266
      confidence: high
      expect:
        kind: service-routing-stale
        class: { kubeProxyBackend: master-3 }
        because: [balancer/keeps-dead-connections, TCP reset that closes the client connection]
        lasts: 30m
        tolerance: 1m
        certainty: likely
    - what: a reboot hit only the nodes whose connection ended on that master
      source: https://github.com/kubernetes/kubernetes/issues/107266
      confidence: high
      expect: { kind: service-routing-stale, class: { kubeProxyBackend: master-3 }, share: [0.25, 0.4], from: 0s, certainty: likely }
    - what: names did not fail on nodes connected to the master that was rebooted last
      source: https://github.com/kubernetes/kubernetes/issues/107266
      confidence: medium
      expect: { kind: dns-resolution, class: { kubeProxyBackend: master-2 }, never: true }
    - what: some applications stayed broken although a live address was in the rules again, their resolver reusing one source port
      source: https://github.com/kubernetes/kubernetes/issues/107266
      confidence: high
      expect: { kind: dns-resolution, class: { kubeProxyBackend: master-3 }, pinned: true, certainty: likely }
    - what: three kubelets went NotReady and stayed so until they were restarted; the others recovered
      source: https://github.com/kubernetes/kubernetes/issues/87615
      confidence: high
      expect: { kind: node-not-ready, because: [kubelet/dead-connection-pool], endless: true, certainty: possible, atMost: possible }
