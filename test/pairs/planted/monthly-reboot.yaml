plan: plans/monthly-reboot.md
cluster: kubeadm
files: [queue.yaml, longhorn.yaml]
args: [queue.yaml, longhorn.yaml]
mistakes:
  - name: a sentence takes two servers at a time
    kind: too-many
    find: |
      Repeat this section for cp-1, cp-2 and cp-3, one at a time.
    replace: |
      Repeat this section for cp-1, cp-2 and cp-3, two at a time.
    lines: [7]
  - name: the waits for a server pass at once
    kind: wrong-wait
    find: |
      while [ "$(kubectl get node "$NODE" -o jsonpath='{.status.nodeInfo.bootID}')" = "$boot" ]; do sleep 10; done
      until curl -fsk "https://$NODE:6443/readyz"; do sleep 5; done
    replace: |
      until kubectl get --raw /readyz; do sleep 5; done
    lines: [13-14]
  - name: no wait for a server
    kind: no-wait
    find: |
      while [ "$(kubectl get node "$NODE" -o jsonpath='{.status.nodeInfo.bootID}')" = "$boot" ]; do sleep 10; done
      until curl -fsk "https://$NODE:6443/readyz"; do sleep 5; done
      kubectl wait "node/$NODE" --for=condition=Ready --timeout=10m
    replace: ""
    lines: [12-13]
  - name: no wait for the storage
    kind: no-wait
    find: |
      kubectl -n longhorn-system wait volumes.longhorn.io --all --for=jsonpath='{.status.robustness}'=healthy --timeout=60m
    replace: ""
    lines: [29-31]
  - name: a ping in place of the boot ID
    kind: wrong-wait
    find: |
      kubectl drain "$NODE" --ignore-daemonsets --delete-emptydir-data --timeout=15m
      ssh "$NODE" sudo systemctl reboot
      while [ "$(kubectl get node "$NODE" -o jsonpath='{.status.nodeInfo.bootID}')" = "$boot" ]; do sleep 10; done
    replace: |
      kubectl drain "$NODE" --ignore-daemonsets --delete-emptydir-data --timeout=15m
      ssh "$NODE" sudo systemctl reboot
      until ping -c 1 "$NODE"; do sleep 10; done
    lines: [27-28]
  - name: the drain is a dry run
    kind: no-drain
    find: |
      kubectl drain "$NODE" --ignore-daemonsets --delete-emptydir-data --timeout=15m
    replace: |
      kubectl drain "$NODE" --ignore-daemonsets --delete-emptydir-data --timeout=15m --dry-run=server
    lines: [25-26]
  - name: the drain refuses an emptyDir
    kind: drain-flags
    find: |
      kubectl drain "$NODE" --ignore-daemonsets --delete-emptydir-data --timeout=15m
    replace: |
      kubectl drain "$NODE" --ignore-daemonsets --timeout=15m
    lines: [25]
