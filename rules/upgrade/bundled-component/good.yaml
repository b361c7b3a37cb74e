# ok: etcd/no-snapshot, outage/api-unavailable
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  kubernetesVersion: v1.31.9+k3s1
  nodes:
    - { name: server, roles: [control-plane], kubeletVersion: v1.31.9+k3s1 }
  workloads:
    - { name: traefik, namespace: kube-system, kind: Deployment, images: ['rancher/mirrored-library-traefik:2.11.24'] }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: upgrade }
spec:
  steps:
    - { id: upgrade, action: upgrade, component: cluster, to: v1.31.10+k3s1 }
