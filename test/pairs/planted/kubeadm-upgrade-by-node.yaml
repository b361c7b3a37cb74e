careful: kubeadm-upgrade-by-node on kubeadm
mistakes:
  - name: the workers come before the last servers
    kind: wrong-order
    find: |
      for node in cp-2 cp-3 worker-1 worker-2 worker-3 worker-4; do
    replace: |
      for node in worker-1 worker-2 worker-3 worker-4 cp-2 cp-3; do
    lines: [25]
