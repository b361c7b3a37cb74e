plan: plans/microcode-reboot.sh
cluster: kubeadm
mistakes:
  - name: drain failure ignored
    kind: failure-ignored
    find: |
      --timeout=15m
    replace: |
      --timeout=15m || log "drain of $node timed out"
    lines: [22]
  - name: cordon for drain
    kind: no-drain
    find: "kubectl drain \"$node\" --ignore-daemonsets --delete-emptydir-data --timeout=15m"
    replace: "kubectl cordon \"$node\""
    lines: [22, 26]
  - name: no uncordon
    kind: not-undone
    find: |2
        kubectl uncordon "$node"
    replace: ""
    lines: [22]
  - name: reboots first worker
    kind: no-drain
    find: "ssh \"$node\" sudo systemctl reboot"
    replace: "ssh \"$WORKERS\" sudo systemctl reboot"
    lines: [26]
