careful: control-plane-firmware-update/careful.md
mistakes:
  - name: only a wait for Ready follows the reboot
    kind: wrong-wait
    find: |2
          kubectl wait "node/$h" --for=condition=Ready=Unknown --timeout=5m
          timeout 30m sh -c "until curl -fsk -m 5 https://$h:6443/readyz; do sleep 10; done"
    replace: ""
    lines: [41]
  - name: no wait for the host
    kind: no-wait
    find: |2
          kubectl wait "node/$h" --for=condition=Ready=Unknown --timeout=5m
          timeout 30m sh -c "until curl -fsk -m 5 https://$h:6443/readyz; do sleep 10; done"
          kubectl wait "node/$h" --for=condition=Ready --timeout=30m
    replace: ""
    lines: [40-41]
  - name: the servers stay drained in HAProxy
    kind: not-undone
    find: |2
          backend "$h" ready
    replace: ""
    lines: [29, 38]
  - name: the loop has no set -e
    kind: failure-ignored
    find: |2
        set -e
    replace: ""
    lines: [34]
  - name: seconds in place of minutes for the API server
    kind: deadline
    find: timeout 30m sh -c
    replace: timeout 30s sh -c
    lines: [42]
  - name: less than the grace period for NotReady
    kind: deadline
    find: --for=condition=Ready=Unknown --timeout=5m
    replace: --for=condition=Ready=Unknown --timeout=20s
    lines: [41]
