public: kyleseneker/homelab
mistakes:
  - name: the drain does not ignore DaemonSets
    kind: drain-flags
    span: 57
    replace: |
      kubectl drain <node-name>
    lines: [57]
  - name: no uncordon
    kind: not-undone
    span: 71-76
    replace: ""
    lines: [57]
