# What was observed, by the report.
apiVersion: premortem.dev/v1alpha1
kind: Observation
metadata: { name: devops-hof-2019 }
spec:
  rules: [outage/drain-blocked, outage/service-unreachable, plan/left-cordoned, service/local-endpoints-stopped]
  facts:
    - what: nothing is reachable through ingress-nginx any more while the old nodes are drained
      source: https://www.devops-hof.de/kubernetes-load-balancer-konfiguration-beware-when-draining-nodes/
      confidence: high
      expect: { kind: service-unreachable, target: ingress-nginx/ingress-nginx from outside, because: [cordoned node], from: 0s, fraction: 1, certainty: likely }
    - what: the ingress pods stay on the old nodes, kept there by disruption budgets
      source: https://www.devops-hof.de/kubernetes-load-balancer-konfiguration-beware-when-draining-nodes/
      confidence: high
      expect: { kind: drain-blocked, certainty: likely }
    - what: it is over when the pods have moved
      source: https://www.devops-hof.de/kubernetes-load-balancer-konfiguration-beware-when-draining-nodes/
      confidence: medium
      expect: { kind: service-unreachable, ends: true, certainty: likely }
      miss: how the pods were made to move was not published
