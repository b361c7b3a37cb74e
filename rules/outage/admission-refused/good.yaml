# ok: workload/no-ready-pod
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: small }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: worker-a, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: worker-b, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
  loadBalancers:
    - { name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], onMarkedDown: shutdown-sessions }
  workloads:
    - name: policy
      namespace: policy
      kind: StatefulSet
      replicas: 2
      pods: [{ name: p-0, node: worker-a, ip: 10.244.3.2 }, { name: p-1, node: worker-a, ip: 10.244.3.3 }]
  webhooks:
    - name: policy
      kind: Validating
      failurePolicy: Fail
      service: policy/policy
      excludesOwnNamespace: true
      rules: [{ operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods] }]
      namespaceSelector: { matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [policy, kube-system] }] }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: renew }
spec:
  steps:
    - { id: renew, action: delete, pods: policy/StatefulSet/policy, wait: 10m }
