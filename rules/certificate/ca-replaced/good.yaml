apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  kubernetesVersion: v1.33.8
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.33.8, kubeProxyVersion: v1.33.8 }
    - { name: worker-a, kubeletVersion: v1.33.8, kubeProxyVersion: v1.33.8 }
  etcd: { topology: stacked, version: 3.5.26 }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: rotate }
spec:
  steps:
    - { id: ca, action: run, command: openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -enddate, node: cp-1, duration: 1m }
