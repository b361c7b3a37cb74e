careful: etcd-data-directory-move/careful.yml
mistakes:
  - name: one canary, then two members
    kind: too-many
    find: |2
        serial: 1
    replace: |2
        serial: [1, 2]
    lines: [7]
  - name: etcd is enabled and not started
    kind: not-undone
    find: |2
              state: started
    replace: |2
              enabled: true
    lines: [39-42]
