public: SudhirVS/baremetal-k8s-cluster
mistakes:
  - name: the drain may fail
    kind: failure-ignored
    span: 20
    replace: |2
        --timeout=2m || true
    lines: [16-20]
  - name: the drain does not ignore DaemonSets
    kind: drain-flags
    span: 17
    replace: ""
    lines: [16-19]
