# Applying this file starts an upgrade. Set the version and the image first. See docs/guides/gate-another-tool.md.
# The gate shares its pod with the drain, and so runs as the controller's ServiceAccount.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: premortem-system-upgrade }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: premortem-collect }
subjects: [{ kind: ServiceAccount, name: system-upgrade, namespace: system-upgrade }]
---
apiVersion: upgrade.cattle.io/v1
kind: Plan
metadata: { name: agents, namespace: system-upgrade }
spec:
  version: v1.34.3+k3s1
  # A second cordoned node would block the gate.
  concurrency: 1
  serviceAccountName: system-upgrade
  nodeSelector:
    matchExpressions: [{ key: node-role.kubernetes.io/control-plane, operator: DoesNotExist }]
  # This must cover the gate's wait, the drain and the upgrade.
  jobActiveDeadlineSecs: 3600
  secrets:
    # Without ignoreUpdates, a new snapshot would apply the Plan again.
    - { name: premortem-before, path: /gate, ignoreUpdates: true }
  prepare:
    # Without a tag, the controller uses the Plan's version as the tag.
    image: registry.example.com/premortem-gate:1
    command: [sh, -ec]
    args:
      - |
        cd "$(mktemp -d)"
        gunzip < /gate/before.json.gz > before.json
        premortem gate "$SYSTEM_UPGRADE_NODE_NAME" --since before.json --wait 15m
  drain: { force: true }
  upgrade:
    image: rancher/k3s-upgrade
