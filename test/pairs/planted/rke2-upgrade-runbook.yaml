plan: plans/rke2-upgrade.md
cluster: rke2
mistakes:
  - name: stale loop variable
    kind: not-undone
    find: "kubectl uncordon $a"
    replace: "kubectl uncordon $s"
    lines: [31, 35]
  - name: reboot before drain
    kind: no-drain
    find: "  kubectl drain $a "
    replace: "  ssh $a sudo reboot || true\n  kubectl drain $a "
    lines: [31]
