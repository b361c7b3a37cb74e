severity: warning
meaning: harm
confidence: high
for: { pod: refusedPod }
when: pod.joinStep != ""
say: >-
  the nodes that step {{pod.joinStep}} adds get no pod of DaemonSet {{pod.workload}}: {{pod.reason}}
identity: '{{pod.workload}} {{pod.code}}'
blame:
  pod: "its template is refused"
  pod.reason: "refuses new pods"
why: |
  The API server refuses the new pods of a DaemonSet. Admission checks a pod only when it is created, so the pods that
  run now are not affected by a Pod Security level, LimitRange or ResourceQuota that came later. A new node needs a new
  pod. Where the plan replaces a pod of any workload, outage/irreversible-loss reports the refusal.
fix: |
  Change the template, or the label, LimitRange or ResourceQuota of its namespace, before you add the nodes.
unless: |
  The admission configuration exempts the namespace, or the DaemonSet does not select the new nodes.
sources:
  - https://kubernetes.io/docs/concepts/security/pod-security-admission/
  - https://github.com/ministryofjustice/cloud-platform/issues/2284
