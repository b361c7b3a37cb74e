plan: plans/k3s-upgrade.md
cluster: k3s
mistakes:
  - name: the agents come first
    kind: wrong-order
    find: |
      ## 2. Servers

      Upgrade the servers one at a time.

      ```bash
      for node in cp-1 cp-2 cp-3; do
        ssh "$node" 'curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.36.2+k3s1 sh -s - server' || break
        until ssh "$node" sudo k3s kubectl get --raw /readyz; do sleep 5; done
      done
      ```

      ## 3. Agents

      Run these steps for worker-1, worker-2, worker-3 and worker-4, one node at a time.

      1. Drain the node.

         ```bash
         kubectl drain <node> --ignore-daemonsets --delete-emptydir-data --timeout=10m
         ```

         If the drain times out, uncordon the node and stop.

      2. Upgrade it.

         ```bash
         ssh <node> 'curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.36.2+k3s1 sh -s - agent'
         ```

      3. Wait for the new version, and return the node to service.

         ```bash
         kubectl wait node/<node> --for=jsonpath='{.status.nodeInfo.kubeletVersion}'=v1.36.2+k3s1 --timeout=5m
         kubectl wait node/<node> --for=condition=Ready --timeout=5m
         kubectl uncordon <node>
         ```
    replace: |
      ## 2. Agents

      Run these steps for worker-1, worker-2, worker-3 and worker-4, one node at a time.

      1. Drain the node.

         ```bash
         kubectl drain <node> --ignore-daemonsets --delete-emptydir-data --timeout=10m
         ```

         If the drain times out, uncordon the node and stop.

      2. Upgrade it.

         ```bash
         ssh <node> 'curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.36.2+k3s1 sh -s - agent'
         ```

      3. Wait for the new version, and return the node to service.

         ```bash
         kubectl wait node/<node> --for=jsonpath='{.status.nodeInfo.kubeletVersion}'=v1.36.2+k3s1 --timeout=5m
         kubectl wait node/<node> --for=condition=Ready --timeout=5m
         kubectl uncordon <node>
         ```

      ## 3. Servers

      Upgrade the servers one at a time.

      ```bash
      for node in cp-1 cp-2 cp-3; do
        ssh "$node" 'curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.36.2+k3s1 sh -s - server' || break
        until ssh "$node" sudo k3s kubectl get --raw /readyz; do sleep 5; done
      done
      ```
    lines: [11-13, 37-42]
  - name: the list of servers leaves cp-3 out
    kind: wrong-order
    find: |
      for node in cp-1 cp-2 cp-3; do
    replace: |
      for node in cp-1 cp-2; do
    lines: [16]
  - name: a sentence takes all agents at once
    kind: too-many
    find: |
      Run these steps for worker-1, worker-2, worker-3 and worker-4, one node at a time.
    replace: |
      Run these steps for worker-1, worker-2, worker-3 and worker-4, on all four nodes in parallel.
    lines: [24]
  - name: the drain has a misspelt flag
    kind: drain-flags
    find: |2
         kubectl drain <node> --ignore-daemonsets --delete-emptydir-data --timeout=10m
    replace: |2
         kubectl drain <node> --ignore-daemonset --delete-emptydir-data --timeout=10m
    lines: [29]
