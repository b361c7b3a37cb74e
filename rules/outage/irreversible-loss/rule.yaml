severity: outage.severity
meaning: harm
confidence: medium
for: { outage: outage }
when: outage.kind == "irreversible-loss"
say: >-
  {{!outage.many ? outage.reason : outage.target + (outage.certainty == "possible" ? " may " : " ") +
  (outage.loss == "job" ? "fail permanently: the plan stops pods of these Jobs" : "lose their data: the plan deletes " +
  (outage.loss == "node" ? "every node that holds it" : "each of their pods, and with it an emptyDir"))}}
identity: '{{outage.target}} loss/{{outage.loss}}'
why: |
  Something does not come back with a new pod. An evicted pod counts as a failure of its Job, and a Job that exceeds its
  backoffLimit is not retried. An emptyDir is deleted with its pod, and a local volume with its node. A running pod does
  not notice that a ConfigMap, Secret, ServiceAccount, claim, class or node label in its template is gone, but the next
  pod cannot start. The same holds for a Pod Security level, LimitRange or ResourceQuota that came after the pod, and for
  an image that is never pulled.
fix:
  - when: outage.loss == "job"
    say: Wait for the Job before its pod is stopped (kubectl wait --for=condition=complete).
  - when: outage.loss == "job" && cluster.version.atLeast("1.26")
    say: Give future Jobs a podFailurePolicy that ignores DisruptionTarget.
  - when: outage.loss == "emptyDir"
    say: Back up the data first, and then move it to a PersistentVolumeClaim.
  - when: outage.loss == "container"
    say: Back up the data first, and then give the workload a PersistentVolumeClaim.
  - when: outage.loss in ["emptyDir", "container"]
    say: Tolerate the loss if the data can be rebuilt.
  - when: outage.loss == "node"
    say: Back up the data, or wait until each replica has been copied before the next node is deleted.
  - causes: [pod-security]
    say: >-
      Make the pod template meet the level, or lower the label pod-security.kubernetes.io/enforce of the namespace, before
      any of its pods is replaced.
  - causes: [limit-range]
    say: Bring the requests and limits of the pod template within the LimitRange, or widen that, before any of its pods is replaced.
  - causes: [resource-quota]
    say: Raise the ResourceQuota, or give each container the requests and limits that it requires, before any pod is replaced.
  - causes: [image-never-pulled]
    say: Load the image on every node that can take the pod, or push it to a registry and set imagePullPolicy to IfNotPresent.
  - when: outage.loss == "start" && !outage.causes.exists(code, code in ["pod-security", "limit-range", "resource-quota", "image-never-pulled"])
    say: Create or keep what the pod template refers to, or remove the reference, before any of its pods restarts.
unless: |
  The Job finishes first, or the emptyDir holds only what can be rebuilt. Scratch space is recognized by its name and path,
  and a cache by a setting such as --cache-dir, or by leader election in a Deployment.
sources:
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/job/pod_failure_policy.go
  - https://kubernetes.io/docs/concepts/workloads/controllers/job/#pod-backoff-failure-policy
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
  - https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/
  - https://kubernetes.io/docs/concepts/security/pod-security-admission/
