public: kubean-io/kubean
mistakes:
  - name: no serial
    kind: too-many
    span: 24
    replace: ""
    lines: [22-26]
  - name: no wait for the control plane
    kind: no-wait
    span: 357-363
    replace: ""
    lines: [346-355, 357-359]
