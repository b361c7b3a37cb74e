severity: 'change.severity == "error" ? "error" : "warning"'
meaning: harm
confidence: medium
for: { change: platformChange }
when: '!change.resolved'
say: 'step {{change.step}} {{change.severity == "error" ? "breaks" : "may break"}} {{change.object}}: {{change.effect}}'
identity: '{{change.id}} {{change.object}}'
blame:
  change: 'triggers the change'
  change.object: '{{change.remedy}}'
why: |
  The platform changes behavior that a workload relies on. Such changes come with a Kubernetes version or a node image,
  and the provider reports the operation as successful.
fix: |
  Before this step, apply the remedy that the finding names.
unless: |
  On AKS, an Ingress without a host answers / with status 200. On EKS, a launch template sets a metadata hop limit of 2.
  A JVM has an explicit heap size.
sources:
  - https://github.com/Azure/AKS/issues/3503
  - https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/3695
  - https://github.com/awsdocs/amazon-eks-user-guide/blob/HEAD/latest/ug/nodes/al2023.adoc
  - https://github.com/awsdocs/amazon-eks-user-guide/blob/HEAD/latest/ug/clusters/kubernetes-versions-extended.adoc
