careful: talos-upgrade on talos
mistakes:
  - name: the servers are one batch
    kind: too-many
    find: |
      for node in 10.0.0.11 10.0.0.12 10.0.0.13 10.0.0.21 10.0.0.22 10.0.0.23 10.0.0.24; do
    replace: |
      for node in 10.0.0.11,10.0.0.12,10.0.0.13 10.0.0.21 10.0.0.22 10.0.0.23 10.0.0.24; do
    lines: [5-6]
