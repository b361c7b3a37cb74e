apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes:
    - { name: worker-1 }
    - { name: worker-2 }
  workloads:
    - name: system-upgrade-controller
      namespace: system-upgrade
      kind: Deployment
      replicas: 1
      pods: [{ name: system-upgrade-controller-1, node: worker-2, ready: false }]
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: upgrade }
spec:
  steps:
    - { id: restart, action: restart, component: kubelet, node: worker-1, controller: system-upgrade-controller } # <-
