careful: kubeadm-minor-upgrade on kubeadm
mistakes:
  - name: the drain is a dry run
    kind: no-drain
    find: |2
        kubectl drain "$1" --ignore-daemonsets
    replace: |2
        kubectl drain "$1" --ignore-daemonsets --dry-run=client
    lines: [14-16]
  - name: the workers come first
    kind: wrong-order
    find: |
      install_kubeadm cp-1
      ssh cp-1 sudo kubeadm upgrade plan
      ssh cp-1 sudo kubeadm upgrade apply --yes "v$VERSION"
      for node in cp-2 cp-3; do
        install_kubeadm "$node"
        ssh "$node" sudo kubeadm upgrade node
      done
      for node in cp-1 cp-2 cp-3; do
        upgrade_kubelet "$node"
      done

      for node in worker-1 worker-2 worker-3 worker-4; do
        install_kubeadm "$node"
        ssh "$node" sudo kubeadm upgrade node
        upgrade_kubelet "$node"
      done
    replace: |
      for node in worker-1 worker-2 worker-3 worker-4; do
        install_kubeadm "$node"
        ssh "$node" sudo kubeadm upgrade node
        upgrade_kubelet "$node"
      done

      install_kubeadm cp-1
      ssh cp-1 sudo kubeadm upgrade plan
      ssh cp-1 sudo kubeadm upgrade apply --yes "v$VERSION"
      for node in cp-2 cp-3; do
        install_kubeadm "$node"
        ssh "$node" sudo kubeadm upgrade node
      done
      for node in cp-1 cp-2 cp-3; do
        upgrade_kubelet "$node"
      done
    lines: [20]
  - name: no uncordon
    kind: not-undone
    find: |2
        kubectl uncordon "$1"
    replace: ""
    lines: [14]
