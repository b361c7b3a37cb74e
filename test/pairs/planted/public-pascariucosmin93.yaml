public: pascariucosmin93/k8s-sh
mistakes:
  - name: no drain
    kind: no-drain
    span: 93
    replace: ""
    lines: [71, 76-78, 93, 96]
  - name: the drain may fail
    kind: failure-ignored
    span: 93
    replace: |
      drain_node || warn "The drain failed"
    lines: [66, 93]
