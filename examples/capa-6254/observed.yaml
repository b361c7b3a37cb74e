# What was observed, by the issue, which asked the API every 2 s.
apiVersion: premortem.dev/v1alpha1
kind: Observation
metadata: { name: capa-6254 }
spec:
  rules: [etcd/no-snapshot, input/assumed-graceful, outage/api-unavailable, plan/no-proof-between-masters]
  facts:
    - what: some new connections are refused whenever an old machine is terminated, though it had been deregistered before; the others are answered
      source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/issues/6254
      confidence: high
      expect: { kind: api-unavailable, because: [keeps sending it new connections], fraction: 0.25 }
    - what: it is over by itself, and the roll completes
      source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/issues/6254
      confidence: high
      expect: { kind: api-unavailable, because: [keeps sending it new connections], ends: true }
    - what: it lasts about 10 seconds for each machine
      source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/issues/6254
      confidence: high
      expect: { kind: api-unavailable, because: [keeps sending it new connections], each: 10s, tolerance: 3s }
