apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  kubernetesVersion: v1.32.9
  nodes:
    - { name: worker, count: 3, kubeletVersion: v1.32.9 }
  controlPlane: { managed: true }
  webhooks:
    - name: policy.example.com
      failurePolicy: Fail
      rules: [{ operations: [CREATE], apiGroups: [''], apiVersions: ['*'], resources: ['*'] }]
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: upgrade }
spec:
  steps:
    - { id: upgrade, action: upgrade, component: control-plane, to: v1.33.13 }
