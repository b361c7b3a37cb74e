plan: plans/rke2-os-patch.yml
cluster: rke2
files: [inventory.ini]
args: [--, -i, inventory.ini]
mistakes:
  - name: serial half
    kind: too-many
    find: "serial: 1"
    replace: "serial: \"50%\""
    lines: [5]
  - name: drain errors ignored
    kind: failure-ignored
    find: |2
            register: drained
    replace: |2
            register: drained
            ignore_errors: true
    lines: [17, 23]
  - name: drains the helper
    kind: no-drain
    find: "drain {{ inventory_hostname }}"
    replace: "drain {{ helper }}"
    lines: [17, 19]
  - name: drain only servers
    kind: no-drain
    find: |2
            register: drained
    replace: |2
            register: drained
            when: "'control_plane' in group_names"
    lines: [17, 23, 30]
