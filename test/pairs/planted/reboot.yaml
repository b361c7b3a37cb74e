careful: reboot on kubeadm
mistakes:
  - name: no drain
    kind: no-drain
    find: |2
        kubectl drain "$1" --ignore-daemonsets
    replace: ""
    lines: [9]
  - name: only a wait for Ready follows the reboot
    kind: wrong-wait
    find: |2
        while [ "$(boot_id "$1")" = "$before" ]; do sleep 5; done
    replace: ""
    lines: [11]
  - name: no wait for the node
    kind: no-wait
    find: |2
        while [ "$(boot_id "$1")" = "$before" ]; do sleep 5; done
        kubectl wait --for=condition=Ready "node/$1" --timeout=20m
    replace: ""
    lines: [10-11]
  - name: the workers reboot in the background
    kind: too-many
    find: |2
        restart_host "$node"
      done
    replace: |2
        restart_host "$node" &
      done
      wait
    lines: [21]
  - name: the drain does not ignore DaemonSets
    kind: drain-flags
    find: |2
        kubectl drain "$1" --ignore-daemonsets
    replace: |2
        kubectl drain "$1"
    lines: [9]
  - name: the drain has a timeout and may fail
    kind: failure-ignored
    find: |2
        kubectl drain "$1" --ignore-daemonsets
    replace: |2
        kubectl drain "$1" --ignore-daemonsets --timeout=2m || true
    lines: [9]
