plan: plans/containerd-upgrade.yml
cluster: kubeadm
files: [inventory.ini]
args: [--, -i, inventory.ini]
mistakes:
  - name: no serial
    kind: too-many
    find: |2
        serial: 1
    replace: ""
    lines: [3, 9]
  - name: handler after uncordon
    kind: wrong-order
    find: "    - name: Restart now, while the node is empty\n      ansible.builtin.meta: flush_handlers\n\n"
    replace: ""
    lines: [25, 48]
  - name: cordon at the end
    kind: not-undone
    find: "state: uncordon"
    replace: "state: cordon"
    lines: [36, 39]
  - name: runtime stopped
    kind: not-undone
    find: "state: restarted"
    replace: "state: stopped"
    lines: [51, 54]
