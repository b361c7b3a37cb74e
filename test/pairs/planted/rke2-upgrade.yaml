careful: rke2-upgrade on rke2
mistakes:
  - name: the agents come first
    kind: wrong-order
    find: |
      for node in cp-1 cp-2 cp-3; do
        ssh "$node" "curl -sfL https://get.rke2.io | sudo INSTALL_RKE2_VERSION=$VERSION sh -"
        ssh "$node" sudo systemctl restart rke2-server
        kubectl wait --for=condition=Ready "node/$node" --timeout=10m
      done
      for node in worker-1 worker-2 worker-3 worker-4; do
        ssh "$node" "curl -sfL https://get.rke2.io | sudo INSTALL_RKE2_VERSION=$VERSION INSTALL_RKE2_TYPE=agent sh -"
        ssh "$node" sudo systemctl restart rke2-agent
        kubectl wait --for=condition=Ready "node/$node" --timeout=10m
      done
    replace: |
      for node in worker-1 worker-2 worker-3 worker-4; do
        ssh "$node" "curl -sfL https://get.rke2.io | sudo INSTALL_RKE2_VERSION=$VERSION INSTALL_RKE2_TYPE=agent sh -"
        ssh "$node" sudo systemctl restart rke2-agent
        kubectl wait --for=condition=Ready "node/$node" --timeout=10m
      done
      for node in cp-1 cp-2 cp-3; do
        ssh "$node" "curl -sfL https://get.rke2.io | sudo INSTALL_RKE2_VERSION=$VERSION sh -"
        ssh "$node" sudo systemctl restart rke2-server
        kubectl wait --for=condition=Ready "node/$node" --timeout=10m
      done
    lines: [8, 13]
  - name: the servers restart in the background
    kind: too-many
    find: |2
        ssh "$node" sudo systemctl restart rke2-server
    replace: |2
        ssh "$node" sudo systemctl restart rke2-server &
    lines: [10]
