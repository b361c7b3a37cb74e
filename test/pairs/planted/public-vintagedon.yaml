public: vintagedon/proxmox-astronomy-lab
mistakes:
  - name: a sentence takes the other servers together
    kind: too-many
    span: 184-187
    replace: |
      4. **Run steps 1-3 on proj-k8sm02 and proj-k8sm03 at the same time**
    lines: [184]
  - name: no uncordon
    kind: not-undone
    span: 227-229
    replace: ""
    lines: [197, 200]
