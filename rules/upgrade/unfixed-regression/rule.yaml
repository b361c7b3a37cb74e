severity: info
meaning: harm
confidence: medium
for: { upgrade: upgrade }
when: size(upgrade.programs) > 0 && size(unfixedRegressions(upgrade.programs, upgrade.from, upgrade.to)) > 0
say: >-
  {{upgrade.to}} introduces a known bug that only a later minor version fixes:
  {{unfixedRegressions(upgrade.programs, upgrade.from, upgrade.to).join("; ")}}
identity: '{{upgrade.to}} {{unfixedRegressions(upgrade.programs, upgrade.from, upgrade.to).join("; ")}}'
blame:
  upgrade: 'has a known regression'
why: |
  The target minor version has a regression that no known patch fixes. An upgrade cannot skip a minor version, so choosing
  another target does not avoid the bug. The current version is unaffected.
fix: |
  Check whether your cluster meets the conditions of the bug. If so, continue soon to the release that contains the fix.
unless: |
  Both versions have the bug, or the cluster does not use the component or feature that it breaks.
sources:
  - https://github.com/kubernetes/kubernetes/tree/master/CHANGELOG
