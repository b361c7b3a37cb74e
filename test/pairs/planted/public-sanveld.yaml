public: sanveld/k8s-homelab
mistakes:
  - name: no serial
    kind: too-many
    span: 13
    replace: ""
    lines: [11-12]
  - name: ignore_errors on the drain
    kind: failure-ignored
    after: 25
    replace: |2
            ignore_errors: true
    lines: [15-26]
  - name: no wait for the node
    kind: no-wait
    span: 50-63
    replace: ""
    lines: [44-48, 50-56]
  - name: no uncordon
    kind: not-undone
    span: 63-70
    replace: ""
    lines: [15-25]
