plan: plans/retire-worker.sh
cluster: rke2
mistakes:
  - name: goes on after failed drain
    kind: failure-ignored
    find: |2
        exit 1
    replace: ""
    lines: [11, 13]
  - name: dry run left in
    kind: no-drain
    find: "--timeout=10m; then"
    replace: "--timeout=10m --dry-run=server; then"
    lines: [11]
  - name: deletes another node
    kind: no-drain
    find: "kubectl delete node \"$NODE\""
    replace: "kubectl delete node worker-2"
    lines: [23]
  - name: bypasses budgets
    kind: drain-flags
    find: "--delete-emptydir-data"
    replace: "--delete-emptydir-data --disable-eviction"
    lines: [11]
