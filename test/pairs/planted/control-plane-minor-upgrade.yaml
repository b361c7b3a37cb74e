careful: control-plane-minor-upgrade/careful.md
mistakes:
  - name: no drain
    kind: no-drain
    find: |2
        kubectl drain $n --ignore-daemonsets --delete-emptydir-data --timeout=10m
    replace: ""
    lines: [59-60]
  - name: the static pods of cp-3 are left out
    kind: wrong-order
    find: |
      upgrade cp-1 "apply -y v1.36.3" && upgrade cp-2 node && upgrade cp-3 node
    replace: |
      upgrade cp-1 "apply -y v1.36.3" && upgrade cp-2 node
    lines: [42]
  - name: the other servers are upgraded together
    kind: too-many
    find: |
      upgrade cp-1 "apply -y v1.36.3" && upgrade cp-2 node && upgrade cp-3 node
    replace: |
      upgrade cp-1 "apply -y v1.36.3" && { upgrade cp-2 node & upgrade cp-3 node & wait; }
    lines: [42]
  - name: the drain may fail
    kind: failure-ignored
    find: |2
        kubectl drain $n --ignore-daemonsets --delete-emptydir-data --timeout=10m
    replace: |2
        kubectl drain $n --ignore-daemonsets --delete-emptydir-data --timeout=10m || true
    lines: [58]
