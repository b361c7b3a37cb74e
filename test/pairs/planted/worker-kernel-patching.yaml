careful: worker-kernel-patching/careful.sh
mistakes:
  - name: a cordon in place of the drain
    kind: no-drain
    find: |2
        kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=15m
    replace: |2
        kubectl cordon "$node"
    lines: [26, 30]
  - name: a failed drain only sends a notice
    kind: failure-ignored
    find: |2
        kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=15m
    replace: |2
        kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=15m || notify "$node did not drain"
    lines: [26]
  - name: the drain deletes pods
    kind: drain-flags
    find: |2
        kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=15m
    replace: |2
        kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --disable-eviction --timeout=15m
    lines: [26]
  - name: only a wait for Ready follows the reboot
    kind: wrong-wait
    find: |2
        for _ in {1..90}; do
          sleep 10
          new_boot=$(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}')
          [[ $new_boot != "$old_boot" ]] && break
        done
        if [[ $new_boot == "$old_boot" ]]; then
          notify "$node did not return; boot the previous kernel from the console"
          exit 1
        fi
    replace: ""
    lines: [32]
  - name: the uncordon comes after the loop
    kind: not-undone
    find: |2
        kubectl uncordon "$node"
        amtool --alertmanager.url="$AM" silence expire "$silence" || true
      done
    replace: |2
        amtool --alertmanager.url="$AM" silence expire "$silence" || true
      done
      kubectl uncordon "${WORKERS[@]}"
    lines: [26]
  - name: nine attempts to see the new boot ID
    kind: deadline
    find: "for _ in {1..90}; do"
    replace: "for _ in {1..9}; do"
    lines: [32-36]
