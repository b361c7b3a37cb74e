public: alpar-t/homelab
mistakes:
  - name: the drain deletes pods
    kind: drain-flags
    after: 114
    replace: |2
        --disable-eviction \
    lines: [112-117]
  - name: only the cordon is left
    kind: no-drain
    span: 112-116
    replace: ""
    lines: [111, 139]
