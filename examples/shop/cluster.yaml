# An invented cluster, in the form of `kubectl get -o yaml`. Anchors keep it short.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Node
    metadata: { name: cp-1, labels: { kubernetes.io/hostname: cp-1, node-role.kubernetes.io/control-plane: '' } }
    spec: { taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }] }
    status:
      addresses: [{ type: InternalIP, address: 10.0.0.11 }]
      allocatable: &size { cpu: '4', memory: 16Gi, pods: '110' }
      conditions: &ready [{ type: Ready, status: 'True' }]
      nodeInfo: &versions { kubeletVersion: v1.34.3, containerRuntimeVersion: 'containerd://2.1.5', osImage: Ubuntu 24.04.3 LTS, kernelVersion: 6.8.0-90-generic }
  - apiVersion: v1
    kind: Node
    metadata: { name: cp-2, labels: { kubernetes.io/hostname: cp-2, node-role.kubernetes.io/control-plane: '' } }
    spec: { taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }] }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.12 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }
  - apiVersion: v1
    kind: Node
    metadata: { name: cp-3, labels: { kubernetes.io/hostname: cp-3, node-role.kubernetes.io/control-plane: '' } }
    spec: { taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }] }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.13 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }
  - apiVersion: v1
    kind: Node
    metadata: { name: worker-1, labels: { kubernetes.io/hostname: worker-1 } }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.21 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }
  - apiVersion: v1
    kind: Node
    metadata: { name: worker-2, labels: { kubernetes.io/hostname: worker-2 } }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.22 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }
  - apiVersion: v1
    kind: Node
    metadata: { name: worker-3, labels: { kubernetes.io/hostname: worker-3 } }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.23 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }
  - apiVersion: v1
    kind: Node
    metadata: { name: worker-4, labels: { kubernetes.io/hostname: worker-4 } }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.24 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }
  - apiVersion: v1
    kind: Node
    metadata: { name: worker-5, labels: { kubernetes.io/hostname: worker-5 } }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.25 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }
  - apiVersion: v1
    kind: Node
    metadata: { name: worker-6, labels: { kubernetes.io/hostname: worker-6 } }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.26 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }
  - apiVersion: v1
    kind: Node
    metadata: { name: worker-7, labels: { kubernetes.io/hostname: worker-7 } }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.27 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }
  - apiVersion: v1
    kind: Node
    metadata: { name: worker-8, labels: { kubernetes.io/hostname: worker-8 } }
    status: { addresses: [{ type: InternalIP, address: 10.0.0.28 }], allocatable: *size, conditions: *ready, nodeInfo: *versions }

  # Cluster DNS
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: coredns, namespace: kube-system }
    spec:
      replicas: 2
      selector: { matchLabels: &coredns { k8s-app: kube-dns } }
      template:
        metadata: { labels: *coredns }
        spec: &coredns-pod
          containers:
            - { name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', resources: { requests: { cpu: 100m, memory: 70Mi } } }
  - apiVersion: v1
    kind: Pod
    metadata: { name: coredns-66bc5c9577-x2k4p, namespace: kube-system, labels: { <<: *coredns, pod-template-hash: 66bc5c9577 }, ownerReferences: &coredns-owner [{ apiVersion: apps/v1, kind: ReplicaSet, name: coredns-66bc5c9577, controller: true }] }
    spec: { <<: *coredns-pod, nodeName: worker-1 }
    status: &running { phase: Running, conditions: *ready }
  - apiVersion: v1
    kind: Pod
    metadata: { name: coredns-66bc5c9577-m7q9z, namespace: kube-system, labels: { <<: *coredns, pod-template-hash: 66bc5c9577 }, ownerReferences: *coredns-owner }
    spec: { <<: *coredns-pod, nodeName: worker-4 }
    status: *running
  - { apiVersion: v1, kind: Service, metadata: { name: kube-dns, namespace: kube-system }, spec: { selector: *coredns, ports: [{ port: 53, protocol: UDP }] } }

  # Its budget limits the size of a wave.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: frontend, namespace: shop }
    spec:
      replicas: 7
      selector: { matchLabels: &frontend { app: frontend } }
      template:
        metadata: { labels: *frontend }
        spec: &frontend-pod
          containers:
            - { name: frontend, image: 'registry.example.com/frontend:2.4.1', readinessProbe: { tcpSocket: { port: 80 } }, lifecycle: { preStop: { sleep: { seconds: 5 } } }, resources: { requests: { cpu: 500m, memory: 512Mi } } }
  - apiVersion: v1
    kind: Pod
    metadata: { name: frontend-7d9f8b6c54-b5t8w, namespace: shop, labels: { <<: *frontend, pod-template-hash: 7d9f8b6c54 }, ownerReferences: &frontend-owner [{ apiVersion: apps/v1, kind: ReplicaSet, name: frontend-7d9f8b6c54, controller: true }] }
    spec: { <<: *frontend-pod, nodeName: worker-1 }
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata: { name: frontend-7d9f8b6c54-h4n6r, namespace: shop, labels: { <<: *frontend, pod-template-hash: 7d9f8b6c54 }, ownerReferences: *frontend-owner }
    spec: { <<: *frontend-pod, nodeName: worker-2 }
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata: { name: frontend-7d9f8b6c54-v9c2d, namespace: shop, labels: { <<: *frontend, pod-template-hash: 7d9f8b6c54 }, ownerReferences: *frontend-owner }
    spec: { <<: *frontend-pod, nodeName: worker-3 }
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata: { name: frontend-7d9f8b6c54-k8s5j, namespace: shop, labels: { <<: *frontend, pod-template-hash: 7d9f8b6c54 }, ownerReferences: *frontend-owner }
    spec: { <<: *frontend-pod, nodeName: worker-4 }
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata: { name: frontend-7d9f8b6c54-p3w7f, namespace: shop, labels: { <<: *frontend, pod-template-hash: 7d9f8b6c54 }, ownerReferences: *frontend-owner }
    spec: { <<: *frontend-pod, nodeName: worker-6 }
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata: { name: frontend-7d9f8b6c54-z6g4l, namespace: shop, labels: { <<: *frontend, pod-template-hash: 7d9f8b6c54 }, ownerReferences: *frontend-owner }
    spec: { <<: *frontend-pod, nodeName: worker-7 }
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata: { name: frontend-7d9f8b6c54-r2m9t, namespace: shop, labels: { <<: *frontend, pod-template-hash: 7d9f8b6c54 }, ownerReferences: *frontend-owner }
    spec: { <<: *frontend-pod, nodeName: worker-8 }
    status: *running
  - { apiVersion: v1, kind: Service, metadata: { name: frontend, namespace: shop }, spec: { selector: *frontend, ports: [{ port: 80 }] } }
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: frontend, namespace: shop }
    spec: { maxUnavailable: 3, selector: { matchLabels: *frontend } }

  # Its pods can move without harm.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: checkout, namespace: shop }
    spec:
      replicas: 3
      selector: { matchLabels: &checkout { app: checkout } }
      template:
        metadata: { labels: *checkout }
        spec: &checkout-pod
          containers:
            - { name: checkout, image: 'registry.example.com/checkout:1.9.0', readinessProbe: { tcpSocket: { port: 8080 } }, resources: { requests: { cpu: 500m, memory: 1Gi } } }
  - apiVersion: v1
    kind: Pod
    metadata: { name: checkout-5c6d7f9b48-d7x5b, namespace: shop, labels: { <<: *checkout, pod-template-hash: 5c6d7f9b48 }, ownerReferences: &checkout-owner [{ apiVersion: apps/v1, kind: ReplicaSet, name: checkout-5c6d7f9b48, controller: true }] }
    spec: { <<: *checkout-pod, nodeName: worker-2 }
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata: { name: checkout-5c6d7f9b48-n4j8q, namespace: shop, labels: { <<: *checkout, pod-template-hash: 5c6d7f9b48 }, ownerReferences: *checkout-owner }
    spec: { <<: *checkout-pod, nodeName: worker-6 }
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata: { name: checkout-5c6d7f9b48-t5f2v, namespace: shop, labels: { <<: *checkout, pod-template-hash: 5c6d7f9b48 }, ownerReferences: *checkout-owner }
    spec: { <<: *checkout-pod, nodeName: worker-7 }
    status: *running
  - { apiVersion: v1, kind: Service, metadata: { name: checkout, namespace: shop }, spec: { selector: *checkout, ports: [{ port: 8080 }] } }
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: checkout, namespace: shop }
    spec: { minAvailable: 1, selector: { matchLabels: *checkout } }

  # One pod: a drain means downtime.
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: orders-db, namespace: shop }
    spec:
      replicas: 1
      selector: { matchLabels: &orders-db { app: orders-db } }
      template:
        metadata: { labels: *orders-db }
        spec: &orders-db-pod
          containers:
            - { name: orders-db, image: 'postgres:17', readinessProbe: { tcpSocket: { port: 5432 } }, resources: { requests: { cpu: '1', memory: 4Gi } }, volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }] }
          volumes: [{ name: data, persistentVolumeClaim: { claimName: orders-db } }]
  - apiVersion: v1
    kind: Pod
    metadata: { name: orders-db-0, namespace: shop, labels: *orders-db, ownerReferences: [{ apiVersion: apps/v1, kind: StatefulSet, name: orders-db, controller: true }] }
    spec: { <<: *orders-db-pod, nodeName: worker-2 }
    status: *running
  - { apiVersion: v1, kind: Service, metadata: { name: orders-db, namespace: shop }, spec: { selector: *orders-db, ports: [{ port: 5432 }] } }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: orders-db, namespace: shop }
    spec: { accessModes: [ReadWriteOnce], volumeName: orders-db }
    status: { phase: Bound }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: orders-db }
    spec: { accessModes: [ReadWriteOnce], claimRef: { name: orders-db, namespace: shop }, csi: { driver: csi.example.com, volumeHandle: orders-db } }

  # Its data is in an emptyDir: a drain deletes it.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: redis-cart, namespace: shop }
    spec:
      replicas: 1
      selector: { matchLabels: &redis-cart { app: redis-cart } }
      template:
        metadata: { labels: *redis-cart }
        spec: &redis-cart-pod
          containers:
            - { name: redis-cart, image: 'redis:7.4', readinessProbe: { tcpSocket: { port: 6379 } }, resources: { requests: { cpu: 250m, memory: 1Gi } }, volumeMounts: [{ name: redis-data, mountPath: /data }] }
          volumes: [{ name: redis-data, emptyDir: {} }]
  - apiVersion: v1
    kind: Pod
    metadata: { name: redis-cart-6b8d9c7f65-w8l6c, namespace: shop, labels: { <<: *redis-cart, pod-template-hash: 6b8d9c7f65 }, ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: redis-cart-6b8d9c7f65, controller: true }] }
    spec: { <<: *redis-cart-pod, nodeName: worker-3 }
    status: *running
  - { apiVersion: v1, kind: Service, metadata: { name: redis-cart, namespace: shop }, spec: { selector: *redis-cart, ports: [{ port: 6379 }] } }

  # Its budget allows no disruption: a drain is blocked.
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: search, namespace: shop }
    spec:
      replicas: 1
      selector: { matchLabels: &search { app: search } }
      template:
        metadata: { labels: *search }
        spec: &search-pod
          containers:
            - { name: search, image: 'registry.example.com/search:3.2.0', readinessProbe: { tcpSocket: { port: 7700 } }, resources: { requests: { cpu: '1', memory: 4Gi } }, volumeMounts: [{ name: data, mountPath: /data }] }
          volumes: [{ name: data, persistentVolumeClaim: { claimName: search } }]
  - apiVersion: v1
    kind: Pod
    metadata: { name: search-0, namespace: shop, labels: *search, ownerReferences: [{ apiVersion: apps/v1, kind: StatefulSet, name: search, controller: true }] }
    spec: { <<: *search-pod, nodeName: worker-5 }
    status: *running
  - { apiVersion: v1, kind: Service, metadata: { name: search, namespace: shop }, spec: { selector: *search, ports: [{ port: 7700 }] } }
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: search, namespace: shop }
    spec: { minAvailable: 1, selector: { matchLabels: *search } }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: search, namespace: shop }
    spec: { accessModes: [ReadWriteOnce], volumeName: search }
    status: { phase: Bound }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: search }
    spec: { accessModes: [ReadWriteOnce], claimRef: { name: search, namespace: shop }, csi: { driver: csi.example.com, volumeHandle: search } }

  # A policy webhook outside the cluster.
  - apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: { name: policy }
    webhooks:
      - name: policy.example.com
        clientConfig: { url: 'https://policy.example.com/validate' }
        failurePolicy: Ignore
        rules: [{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
