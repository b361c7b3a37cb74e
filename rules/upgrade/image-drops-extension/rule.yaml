severity: 'rewrite.grade == "error" && rewrite.unless != "" ? "warning" : rewrite.grade'
meaning: harm
confidence: high
for: { rewrite: rewrite }
when: rewrite.kind == "image" && rewrite.setting != ""
say: >-
  {{rewrite.writer}} {{rewrite.change}} of {{rewrite.where}}{{rewrite.unless == "" ? "" : ", unless " + rewrite.unless}}:
  {{rewrite.consequence}}
identity: '{{rewrite.component}}/{{rewrite.setting}}'
blame:
  rewrite: 'installs the image'
  rewrite.setting: 'has {{rewrite.setting}}'
why: |
  A Talos node comes back without its system extensions. An upgrade installs exactly the given image, and the default image of talosctl has no
  extensions. The image can also decide on which platform the node believes that it runs.
fix: |
  Pass --image with the Image Factory installer for the node's platform and for the schematic in its annotation extensions.talos.dev/schematic.
unless: |
  The change is intended. premortem cannot look into an image or a schematic, so it reports any schematic other than the running one.
sources:
  - https://github.com/home-operations/tuppr/issues/478
  - https://github.com/home-operations/tuppr/issues/228
  - https://github.com/siderolabs/talos/blob/v1.10.0/hack/release.toml
