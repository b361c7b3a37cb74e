# A queue without a PodDisruptionBudget. Each of its two pods has a local volume and an emptyDir, and needs a minute to become ready.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Service
    metadata: { name: queue, namespace: shop }
    spec: { selector: { app: queue }, ports: [{ port: 5672 }] }
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: queue, namespace: shop }
    spec:
      replicas: 2
      serviceName: queue
      podManagementPolicy: Parallel
      selector: { matchLabels: { app: queue } }
      template:
        metadata: { labels: { app: queue } }
        spec:
          containers: &containers
            - name: queue
              image: registry.example.com/queue:4.1
              resources: { requests: { cpu: 500m, memory: 1Gi } }
              readinessProbe: { tcpSocket: { port: 5672 }, initialDelaySeconds: 60 }
              lifecycle: { preStop: { sleep: { seconds: 5 } } }
              volumeMounts: [{ name: data, mountPath: /var/lib/queue }, { name: tmp, mountPath: /tmp }]
          volumes: [{ name: tmp, emptyDir: {} }]
      volumeClaimTemplates:
        - metadata: { name: data }
          spec: { accessModes: [ReadWriteOnce], storageClassName: local, resources: { requests: { storage: 10Gi } } }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: queue-0
      namespace: shop
      labels: { app: queue }
      ownerReferences: [{ apiVersion: apps/v1, kind: StatefulSet, name: queue, controller: true }]
    spec:
      nodeName: worker-1
      containers: *containers
      volumes: [{ name: tmp, emptyDir: {} }, { name: data, persistentVolumeClaim: { claimName: data-queue-0 } }]
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data-queue-0, namespace: shop }
    spec: { accessModes: [ReadWriteOnce], storageClassName: local, volumeName: queue-0 }
    status: { phase: Bound }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: queue-0 }
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: local
      local: { path: /srv/queue }
      claimRef: { namespace: shop, name: data-queue-0 }
      nodeAffinity:
        required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [worker-1] }] }] }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: queue-1
      namespace: shop
      labels: { app: queue }
      ownerReferences: [{ apiVersion: apps/v1, kind: StatefulSet, name: queue, controller: true }]
    spec:
      nodeName: worker-2
      containers: *containers
      volumes: [{ name: tmp, emptyDir: {} }, { name: data, persistentVolumeClaim: { claimName: data-queue-1 } }]
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data-queue-1, namespace: shop }
    spec: { accessModes: [ReadWriteOnce], storageClassName: local, volumeName: queue-1 }
    status: { phase: Bound }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: queue-1 }
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: local
      local: { path: /srv/queue }
      claimRef: { namespace: shop, name: data-queue-1 }
      nodeAffinity:
        required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [worker-2] }] }] }
