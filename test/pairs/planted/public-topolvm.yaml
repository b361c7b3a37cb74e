public: topolvm/topolvm
mistakes:
  - name: a cordon in place of the drain
    kind: no-drain
    span: 23-25
    replace: |
      1. Cordon the node with `kubectl cordon NODE`.
    lines: [23, 25]
  - name: no uncordon
    kind: not-undone
    span: 28
    replace: ""
    lines: [23]
