careful: rke2-certificates on rke2
mistakes:
  - name: the server is enabled and not started
    kind: not-undone
    find: |2
        ssh "$node" sudo systemctl start rke2-server
    replace: |2
        ssh "$node" sudo systemctl enable rke2-server
    lines: [6]
