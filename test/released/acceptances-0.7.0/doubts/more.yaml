apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: prod }
spec:
  workloads:
    - { name: cart, namespace: shop, kind: StatefulSet, replicas: 1, labels: { app: cart }, images: ['redis:7.4'],
        volumes: [{ name: data, type: emptyDir }], pods: [{ name: cart-0, node: w-3 }] }
  services:
    - { name: cart, namespace: shop, selector: { app: cart } }
