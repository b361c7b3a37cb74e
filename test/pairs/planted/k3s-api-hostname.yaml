careful: k3s-api-hostname/careful.sh
mistakes:
  - name: the servers stay in maintenance
    kind: not-undone
    find: |2
        set_state "$server" ready
    replace: ""
    lines: [16, 26]
