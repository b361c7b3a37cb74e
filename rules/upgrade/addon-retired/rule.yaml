severity: info
meaning: advice
confidence: high
for: { addon: retiredAddon }
when: 'true'
say: '{{addon.name}} is retired, and gets no fixes for new Kubernetes versions{{addon.successor == "" ? "" : "; its successor is " + addon.successor}}'
identity: 'addon/{{addon.name}}'
blame:
  addon: 'upgrades Kubernetes'
  addon.name: 'see {{addon.source}}'
why: |
  The project of an add-on has ended. It may keep working, but it is not tested with new Kubernetes versions, and no release
  will fix an incompatibility or a vulnerability.
fix: |
  Test the add-on with the new version on another cluster, and plan its replacement.
unless: |
  Your vendor maintains its own build.
sources:
  - https://github.com/kubernetes/ingress-nginx/blob/main/README.md#retiring
