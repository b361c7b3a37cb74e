public: impsik/kubernetes
mistakes:
  - name: three nodes at once
    kind: too-many
    span: 7
    replace: |2
        serial: 3
    lines: [7]
  - name: only the cordon is left
    kind: no-drain
    span: 35-39
    replace: ""
    lines: [13-18, 57-59]
