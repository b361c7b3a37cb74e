# ok: upgrade/bundled-component
apiVersion: v1
kind: List
items:
  - { apiVersion: v1, kind: Node, metadata: { name: worker-a }, status: { nodeInfo: { kubeletVersion: v1.30.1, osImage: Talos (v1.7.4) } } }
  - { apiVersion: v1, kind: Node, metadata: { name: worker-b }, status: { nodeInfo: { kubeletVersion: v1.30.1, osImage: Talos (v1.7.4) } } }
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: { name: data-r-1, namespace: longhorn-system }
    spec: { volumeName: data, nodeID: worker-a, diskPath: /var/lib/longhorn }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: update }
spec:
  steps:
    - { id: os, action: run, command: 'talosctl upgrade -n worker-a -i ghcr.io/siderolabs/installer:v1.8.0' }
