severity: warning
meaning: harm
confidence: high
explains: [drain-blocked, drain-failed]
for: { drain: drain }
when: >-
  size(drain.notReady) > 0 && !drain.passesOver
say: >-
  step {{drain.step}} drains NotReady node {{drain.notReady[0]}}{{size(drain.notReady) > 1 ? " and others" : ""}}: if
  the kubelet is down, the drain hangs {{drain.timeout == 0.0 ? "indefinitely" : "until it times out"}}
identity: >-
  {{drain.step}} {{drain.notReady[0]}}{{size(drain.notReady) > 1 ? " and others," : ", which is"}} {{drain.timeout == 0.0 ?
  "for ever" : "until it gives"}}
blame:
  drain: 'waits for a kubelet that may be down'
  drain.notReady: 'NotReady'
why: |
  Draining a node with an unreachable kubelet hangs. The drain waits until evicted pods are deleted, which the kubelet
  must confirm. Pods on a powered-off or disconnected node stay Terminating.
fix: |
  Find out why the node is NotReady. If it is permanently down, delete the Node or set skipWaitForDeleteTimeout. First
  confirm that the host is off, because its pods may still be writing data.
unless: |
  The kubelet responds and reports another cause (such as an unready network), the node has no pods, or an earlier step
  starts it.
sources:
  - https://kubernetes.io/docs/reference/kubectl/generated/kubectl_drain/
  - https://kubernetes.io/docs/concepts/architecture/nodes/#condition
