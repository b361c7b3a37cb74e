severity: warning
meaning: harm
confidence: high
for: { host: host, workload: workload }
when: >-
  !host.drained && (host.action == "shutdown" && !(has(host.mode) && host.mode == "graceful" &&
  has(host.shutdownGracePeriod) && host.shutdownGracePeriod > 0.0) || has(host.mode) && host.mode == "abrupt" &&
  host.outage > 340.0) && workload.kind == "StatefulSet" && workload.nodes.exists(node, node in host.nodes) &&
  "persistentVolumeClaim" in workload.volumes && !("local" in workload.volumes)
say: >-
  step {{host.step}} {{host.action == "disconnect" ? "cuts off" : "stops"}}
  {{workload.nodes.filter(node, node in host.nodes)[0]}} with a volume of {{workload.name}}
  attached: the pod is not replaced until the node returns
identity: '{{host.step}} {{host.node}} {{workload.name}}:'
blame:
  host: 'stopped without a drain'
  workload.volumes: "stays attached"
why: |
  A volume stays attached to a node that stops without a drain. A StatefulSet pod is replaced only after its kubelet
  confirms termination, which a stopped node cannot do. The pod stays Terminating, and its volume cannot attach
  elsewhere until you confirm that the host is off.
fix:
  - Drain the node first.
  - when: cluster.version.atLeast("1.24") && host.action != "disconnect"
    say: >-
      If it is already confirmed to be off, set NODE to its name and run `kubectl taint nodes "$NODE"
      node.kubernetes.io/out-of-service=nodeshutdown:NoExecute` (1.24 and later).
unless: |
  The node is drained, shuts down gracefully with a shutdownGracePeriod, or returns within about six minutes.
  Multi-attach volumes are excluded, as are local volumes, whose pods always wait for the node.
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
  - https://kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod/
