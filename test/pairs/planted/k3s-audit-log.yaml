plan: plans/k3s-audit-log.yml
cluster: k3s
files: [inventory.ini]
args: [--, -i, inventory.ini]
mistakes:
  - name: serial two
    kind: too-many
    find: "serial: 1"
    replace: "serial: 2"
    lines: [13]
  - name: killall first
    kind: no-drain
    find: |2
          - name: Restart k3s
    replace: |2
          - name: Clean up
            ansible.builtin.command: /usr/local/bin/k3s-killall.sh

          - name: Restart k3s
    lines: [24, 25]
  - name: readiness never fails
    kind: wrong-wait
    find: |2
            until: ready.stdout == "ok"
            retries: 30
            delay: 5
    replace: |2
            failed_when: false
    lines: [29, 32]
