careful: talos-reboot on talos
mistakes:
  - name: no drain
    kind: no-drain
    find: |2
        talosctl reboot --nodes "$node" --drain
    replace: |2
        talosctl reboot --nodes "$node"
    lines: [6]
