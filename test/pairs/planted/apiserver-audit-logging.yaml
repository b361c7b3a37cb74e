careful: apiserver-audit-logging/careful.sh
mistakes:
  - name: no wait for the API server
    kind: no-wait
    find: |2
        ssh "$node" sudo install -m 0600 /tmp/kube-apiserver.yaml "$MANIFEST"

        log "$node: waiting for the new API server"
        for attempt in $(seq 60); do
          sleep 5
          now=$(config_hash "$node" || true)
          if [[ -n "$now" && "$now" != "$before" ]]; then break; fi
          if (( attempt == 60 )); then log "$node: the pod was not replaced"; exit 1; fi
        done
        kubectl -n kube-system wait --for=condition=Ready "pod/kube-apiserver-$node" --timeout=300s
        ssh "$node" curl -fsk https://127.0.0.1:6443/readyz
        ssh "$node" sudo test -s /var/log/kubernetes/audit/audit.log
        sleep 20 # let the load balancers mark it up
    replace: |2
        ssh "$node" sudo install -m 0600 /tmp/kube-apiserver.yaml "$MANIFEST"
    lines: [34-35]
  - name: the wait sees the old pod
    kind: wrong-wait
    find: |2
        for attempt in $(seq 60); do
          sleep 5
          now=$(config_hash "$node" || true)
          if [[ -n "$now" && "$now" != "$before" ]]; then break; fi
          if (( attempt == 60 )); then log "$node: the pod was not replaced"; exit 1; fi
        done
        kubectl -n kube-system wait --for=condition=Ready "pod/kube-apiserver-$node" --timeout=300s
        ssh "$node" curl -fsk https://127.0.0.1:6443/readyz
        ssh "$node" sudo test -s /var/log/kubernetes/audit/audit.log
        sleep 20 # let the load balancers mark it up
    replace: |2
        kubectl -n kube-system wait --for=condition=Ready "pod/kube-apiserver-$node" --timeout=300s
    lines: [37]
