# What every cluster runs. Each workload has several replicas on different nodes, a budget and a preStop sleep.
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: prod }
spec:
  workloads:
    - name: web
      namespace: shop
      kind: Deployment
      replicas: 4
      labels: { app: web }
      requests: { cpu: 500m, memory: 1Gi }
      spreading: preferred
      preStopSeconds: 5
      budget: { maxUnavailable: 1 }
      pods:
        - { name: web-0, node: worker-1 }
        - { name: web-1, node: worker-2 }
        - { name: web-2, node: worker-3 }
        - { name: web-3, node: worker-4 }
    - name: api
      namespace: shop
      kind: Deployment
      replicas: 2
      labels: { app: api }
      requests: { cpu: 500m, memory: 1Gi }
      spreading: required
      preStopSeconds: 5
      budget: { maxUnavailable: 1 }
      pods:
        - { name: api-0, node: worker-1 }
        - { name: api-1, node: worker-2 }
    - name: ledger
      namespace: shop
      kind: StatefulSet
      replicas: 3
      labels: { app: ledger }
      requests: { cpu: 500m, memory: 1Gi }
      spreading: required
      preStopSeconds: 5
      budget: { maxUnavailable: 1 }
      volumes: [{ name: data, type: persistentVolumeClaim }]
      pods:
        - { name: ledger-0, node: worker-2 }
        - { name: ledger-1, node: worker-3 }
        - { name: ledger-2, node: worker-4 }
    - name: log-agent
      namespace: logging
      kind: DaemonSet
      labels: { app: log-agent }
      requests: { cpu: 100m, memory: 128Mi }
      tolerations: [{ operator: Exists }]
      pods:
        - { name: log-agent-0, node: cp-1 }
        - { name: log-agent-1, node: cp-2 }
        - { name: log-agent-2, node: cp-3 }
        - { name: log-agent-3, node: worker-1 }
        - { name: log-agent-4, node: worker-2 }
        - { name: log-agent-5, node: worker-3 }
        - { name: log-agent-6, node: worker-4 }
  services:
    - { name: web, namespace: shop, selector: { app: web } }
    - { name: api, namespace: shop, selector: { app: api } }
    - { name: ledger, namespace: shop, selector: { app: ledger } }
