plan: plans/upgrade-by-role.sh
cluster: rke2
mistakes:
  - name: the selector finds no server
    kind: wrong-order
    find: |
      servers=$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o jsonpath='{.items[*].metadata.name}')
    replace: |
      servers=$(kubectl get nodes -l node-role.kubernetes.io/controlplane -o jsonpath='{.items[*].metadata.name}')
    lines: [6, 22]
  - name: a failed drain only prints a message
    kind: failure-ignored
    find: |2
          exit 1
    replace: ""
    lines: [11]
  - name: the drain has a flag that kubectl no longer knows
    kind: drain-flags
    find: |2
        if ! kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=10m; then
    replace: |2
        if ! kubectl drain "$node" --ignore-daemonsets --delete-local-data --timeout=10m; then
    lines: [11]
