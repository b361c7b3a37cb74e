careful: load-balancer-patching/careful.yml
mistakes:
  - name: throttle in place of serial
    kind: too-many
    find: |2
        serial: 1
    replace: |2
        throttle: 1
    lines: [2-6]
  - name: keepalived stays disabled
    kind: not-undone
    find: |2
            delay: 3

          - name: Rejoin VRRP
            ansible.builtin.systemd_service:
              name: keepalived
              state: started
              enabled: true
    replace: |2
            delay: 3
    lines: [23-27]
