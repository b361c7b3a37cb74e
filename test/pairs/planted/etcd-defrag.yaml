plan: plans/etcd-defrag.sh
cluster: external-etcd
mistakes:
  - name: no health wait
    kind: no-wait
    find: |2
        ssh "$member" sudo systemctl restart etcd
        wait_for_etcd # all three members
    replace: |2
        ssh "$member" sudo systemctl restart --no-block etcd
    lines: [27]
  - name: stop for restart
    kind: not-undone
    find: "systemctl restart etcd"
    replace: "systemctl stop etcd"
    lines: [27]
  - name: gate only warns
    kind: wrong-wait
    find: |2
            exit 1
    replace: |2
            break
    lines: [10, 14, 28]
