# Longhorn keeps two replicas of each ledger volume. Its drain policy does not hold a drain back while a volume is degraded.
apiVersion: v1
kind: List
items:
  - { apiVersion: longhorn.io/v1beta2, kind: Setting, metadata: { name: node-drain-policy, namespace: longhorn-system }, value: always-allow }
  - apiVersion: longhorn.io/v1beta2
    kind: Volume
    metadata: { name: ledger-0, namespace: longhorn-system }
    spec: { numberOfReplicas: 2 }
    status: { state: attached, robustness: healthy, kubernetesStatus: { namespace: shop, pvcName: data-ledger-0 } }
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: { name: ledger-0-r-1, namespace: longhorn-system }
    spec: { volumeName: ledger-0, nodeID: worker-1, healthyAt: "2026-01-01T00:00:00Z", failedAt: "" }
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: { name: ledger-0-r-2, namespace: longhorn-system }
    spec: { volumeName: ledger-0, nodeID: worker-2, healthyAt: "2026-01-01T00:00:00Z", failedAt: "" }
  - apiVersion: longhorn.io/v1beta2
    kind: Volume
    metadata: { name: ledger-1, namespace: longhorn-system }
    spec: { numberOfReplicas: 2 }
    status: { state: attached, robustness: healthy, kubernetesStatus: { namespace: shop, pvcName: data-ledger-1 } }
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: { name: ledger-1-r-2, namespace: longhorn-system }
    spec: { volumeName: ledger-1, nodeID: worker-2, healthyAt: "2026-01-01T00:00:00Z", failedAt: "" }
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: { name: ledger-1-r-3, namespace: longhorn-system }
    spec: { volumeName: ledger-1, nodeID: worker-3, healthyAt: "2026-01-01T00:00:00Z", failedAt: "" }
  - apiVersion: longhorn.io/v1beta2
    kind: Volume
    metadata: { name: ledger-2, namespace: longhorn-system }
    spec: { numberOfReplicas: 2 }
    status: { state: attached, robustness: healthy, kubernetesStatus: { namespace: shop, pvcName: data-ledger-2 } }
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: { name: ledger-2-r-3, namespace: longhorn-system }
    spec: { volumeName: ledger-2, nodeID: worker-3, healthyAt: "2026-01-01T00:00:00Z", failedAt: "" }
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: { name: ledger-2-r-4, namespace: longhorn-system }
    spec: { volumeName: ledger-2, nodeID: worker-4, healthyAt: "2026-01-01T00:00:00Z", failedAt: "" }
