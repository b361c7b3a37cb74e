careful: talos-worker-ephemeral-wipe/careful.sh
mistakes:
  - name: the timeout of the drain has no unit
    kind: drain-flags
    find: |2
        kubectl drain "$name" --ignore-daemonsets --delete-emptydir-data --timeout=15m
    replace: |2
        kubectl drain "$name" --ignore-daemonsets --delete-emptydir-data --timeout=900
    lines: [29]
