plan: plans/talos-os-upgrade.sh
cluster: talos
mistakes:
  - name: all workers at once
    kind: too-many
    find: "--nodes \"$ip\""
    replace: "--nodes \"${WORKERS// /,}\""
    lines: [22]
  - name: control plane no wait
    kind: no-wait
    find: |
      --image "$IMAGE" --wait
        talosctl -n "$ip" etcd status
        talosctl -n "$ip" health --wait-timeout 10m
    replace: |
      --image "$IMAGE" --wait=false --force
    lines: [15]
  - name: no errexit
    kind: failure-ignored
    find: "set -Eeuo pipefail"
    replace: "set -Euo pipefail"
    lines: [3, 15, 17]
