severity: >-
  addon.status == "unknown" || addon.preexisting ? "info" : addon.failure == "" || addon.partial ? (addon.temporary ? "info" : "warning") :
  addon.temporary ? "warning" : "error"
meaning: harm
confidence: medium
for: { addon: addonVersion }
when: addon.status != "supported"
say: >-
  {{addon.name}}{{addon.version == "" ? "" : " " + addon.version}}{{addon.foundBy in ["image", "step"] ? "" : " (found by its " +
  addon.foundBy + ")"}}{{addon.status == "unknown" ? ": support for " +
  (addon.kubernetes == "" ? "this cluster" : "Kubernetes " + addon.kubernetes) + " is unknown (" +
  (addon.version == "" ? "so is its version" : "not in the table of " + addon.tableDate) + ")" :
  (addon.inferredFrom == "" ? "" : " is " + (addon.mismatch == "too-old" ? "older" : "newer") + " than " + addon.inferredFrom + ", which") +
  (addon.failure != "" ? (addon.partial ? " partly" : "") + " fails on Kubernetes versions after " + addon.failsAfter + ": " + addon.failure :
  (addon.expected ? " is expected to work with" : addon.tested ? " is tested with" : " supports") + " Kubernetes " + addon.range +
  ", but runs on " + addon.kubernetes + " after step " + addon.step + (addon.builtBy == "" ? "" :
  "; that is upstream's range, and may differ for this build of " + addon.builtBy))}}{{addon.suitable != "" ? "; the " +
  (addon.mismatch == "too-new" ? "last" : "next") + " release known to support it is " +
  addon.suitable : addon.mismatch != "too-old" ? "" : addon.retired ? "; the project is retired" :
  "; the table of " + addon.tableDate + " has no release for that version"}}
identity: 'addon/{{addon.name}} {{addon.status}} {{addon.version}} {{addon.kubernetes}}'
blame:
  addon: 'changes the version'
  addon.version: 'see {{addon.source}}'
blocksUpgrade: true
why: |
  An add-on may not support the Kubernetes version. Outside the range that its maintainers test, it can depend on an API
  that was removed or does not exist yet. A release that is too old for one version is too old for all later ones, and older
  releases are assumed to be too. A known failure is an error. Whatever else the tables do not cover is reported as unknown.
fix: |
  First upgrade the add-on to a release that supports both the current and the new Kubernetes version. If each release
  is made for one minor version, as with Cluster Autoscaler, upgrade it right after the control plane.
unless: |
  Your vendor supports this combination, or you have tested it. Then add a row in an AddonSupport table.
sources:
  - https://github.com/cert-manager/website/blob/master/content/docs/releases/README.md
  - https://docs.cilium.io/en/stable/network/kubernetes/compatibility/
