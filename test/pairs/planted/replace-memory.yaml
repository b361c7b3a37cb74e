plan: plans/replace-memory.md
cluster: external-etcd
mistakes:
  - name: powers off the neighbor
    kind: no-drain
    find: "ssh worker-3 sudo poweroff"
    replace: "ssh worker-2 sudo poweroff"
    lines: [30]
  - name: uncordons the neighbor
    kind: not-undone
    find: "uncordon worker-3"
    replace: "uncordon worker-4"
    lines: [21, 46]
  - name: no grace period
    kind: drain-flags
    find: "--timeout=10m"
    replace: "--timeout=10m --grace-period=0 --force"
    lines: [21]
  - name: drain leaves ledger
    kind: no-drain
    find: "--timeout=10m"
    replace: "--timeout=10m --pod-selector='app!=ledger'"
    lines: [21, 30]
