severity: warning
meaning: harm
confidence: high
for: { step: step, service: service }
when: >-
  step.action in ["drain", "reboot", "shutdown", "disconnect", "replace"] && !(step.action != "drain" && step.drained) && service.externalTrafficPolicy == "Local" &&
  service.type in ["LoadBalancer", "NodePort"] && size(service.nodes) > 0 && (service.nodes.all(node, node in
  step.nodes) || service.name in step.takes)
say: >-
  external traffic to {{service.name}} fails: step {{step.id}} disrupts every node with an endpoint
  (externalTrafficPolicy: Local)
identity: '{{step.id}} {{service.name}}:'
blame:
  service.externalTrafficPolicy: 'only nodes with an endpoint accept traffic'
  step.nodes: 'disrupts all of these nodes'
explains: [service-unreachable]
why: |
  One batch disrupts all nodes that accept a Service's external traffic. With externalTrafficPolicy: Local, nodes
  without a local endpoint drop traffic. The load balancer finds the replacement pods only after its health checks pass
  on their nodes.
fix: |
  Use smaller batches, or move some pods to other nodes first and wait until the load balancer marks them healthy.
unless: |
  Services with externalTrafficPolicy Cluster.
sources:
  - https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/#preserving-the-client-source-ip
