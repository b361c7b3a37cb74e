# What was observed, by the pull request that adds the guard.
apiVersion: premortem.dev/v1alpha1
kind: Observation
metadata: { name: etcd-operator-1663 }
spec:
  rules: [input/assumed-graceful, outage/api-unavailable, outage/etcd-no-quorum, plan/no-proof-between-masters]
  facts:
    - what: about 8 % of the runs that update masters lose the quorum
      source: https://github.com/openshift/cluster-etcd-operator/pull/1663
      confidence: high
      expect: { kind: etcd-no-quorum, ends: true, certainty: possible, atMost: possible }
    - what: the API answers 429, storage is (re)initializing
      source: https://github.com/openshift/cluster-etcd-operator/pull/1663
      confidence: high
      expect: { kind: api-unavailable, because: [etcd], certainty: possible }
    - what: how often it happens
      source: https://github.com/openshift/cluster-etcd-operator/pull/1663
      confidence: high
      expect: { kind: etcd-no-quorum, tells: [probability, odds, how often], certainty: possible }
      miss: the model says that it can happen and when, never how likely a timing is
