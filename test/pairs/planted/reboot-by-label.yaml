plan: plans/reboot-by-label.sh
cluster: kubeadm
files: [queue.yaml]
args: [queue.yaml]
mistakes:
  - name: four workers at once
    kind: too-many
    find: |
      PARALLEL=1
    replace: |
      PARALLEL=4
    lines: [5, 21]
  - name: the selector has the old label, and takes the control plane too
    kind: wrong-order
    find: |
      kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o name | cut -d/ -f2 |
    replace: |
      kubectl get nodes -l '!node-role.kubernetes.io/master' -o name | cut -d/ -f2 |
    lines: [20]
  - name: no wait for the queue
    kind: no-wait
    find: |2
        kubectl -n shop rollout status statefulset/queue --timeout=10m
    replace: ""
    lines: [15-16]
  - name: the wait watches another workload
    kind: wrong-wait
    find: |2
        kubectl -n shop rollout status statefulset/queue --timeout=10m
    replace: |2
        kubectl -n shop rollout status deployment/web --timeout=10m
    lines: [16]
  - name: the drain refuses an emptyDir
    kind: drain-flags
    find: |2
        kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=10m
    replace: |2
        kubectl drain "$node" --ignore-daemonsets --timeout=10m
    lines: [11]
  - name: a drain with less time than a grace period
    kind: deadline
    find: --delete-emptydir-data --timeout=10m
    replace: --delete-emptydir-data --timeout=10s
    lines: [11]
  - name: a minute for the new boot ID
    kind: deadline
    find: |2
        until [[ $(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}') != "$boot" ]]; do sleep 10; done
    replace: |2
        local deadline=$((SECONDS + 60))
        until [[ $(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}') != "$boot" ]]; do ((SECONDS < deadline)) || exit 255; sleep 10; done
    lines: [13-14]
