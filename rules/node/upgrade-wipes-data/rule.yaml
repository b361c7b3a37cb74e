severity: 'data.everyCopy ? "error" : "warning"'
meaning: harm
confidence: high
for: { data: erasedData }
when: 'true'
say: >-
  step {{data.step}} wipes data of {{data.name}} in {{data.path}}{{data.everyCopy ? ", and the plan wipes every node that holds it" : ""}}
identity: '{{data.name}}'
blame:
  data: 'upgrades without --preserve'
  data.path: 'on the EPHEMERAL partition'
why: |
  A Talos upgrade deletes the data on the node. Installers before Talos 1.8 wipe the EPHEMERAL partition, which is mounted at /var,
  unless the upgrade has --preserve. It is an error if the plan wipes every copy of a volume, and a warning if another node keeps one.
fix: |
  Add --preserve to talosctl upgrade.
unless: |
  The machine configuration mounts another disk at that directory. Directories below /var/mnt are assumed to be on other disks.
sources:
  - https://github.com/longhorn/website/pull/960
  - https://github.com/siderolabs/talos/blob/v1.8.0/hack/release.toml
