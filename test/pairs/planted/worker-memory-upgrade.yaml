careful: worker-memory-upgrade/careful.md
mistakes:
  - name: worker-3 is drained in place of worker-4
    kind: no-drain
    find: |
      kubectl drain worker-4 --ignore-daemonsets --delete-emptydir-data --timeout=15m
    replace: |
      kubectl drain worker-3 --ignore-daemonsets --delete-emptydir-data --timeout=15m
    lines: [55-56]
  - name: a cordon in place of the drain
    kind: no-drain
    find: |
      kubectl drain worker-2 --ignore-daemonsets --delete-emptydir-data --timeout=15m
    replace: |
      kubectl cordon worker-2
    lines: [23-24]
  - name: the drain deletes pods
    kind: drain-flags
    find: |
      kubectl drain worker-3 --ignore-daemonsets --delete-emptydir-data --timeout=15m
    replace: |
      kubectl drain worker-3 --ignore-daemonsets --delete-emptydir-data --force --disable-eviction --timeout=15m
    lines: [39]
  - name: worker-2 is not uncordoned
    kind: not-undone
    find: |
      kubectl uncordon worker-2
    replace: ""
    lines: [23]
  - name: a sentence says to go on after a failed drain
    kind: failure-ignored
    find: |
      If a drain times out, do not power the node off. Uncordon it and find out which budget is blocking.
    replace: |
      If a drain times out, ignore the error and power the node off anyway.
    lines: [18, 23, 39, 55]
