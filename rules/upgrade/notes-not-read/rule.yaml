severity: warning
meaning: doubt
confidence: high
for: { change: publishedChange }
when: change.rule == "upgrade/notes-not-read"
say: '{{change.message}}'
identity: 'changes/{{change.component}} {{change.to}}'
blame:
  change: 'may bring any change'
why: |
  The published changes of the target are unknown. Either the step does not show which version it installs, or that
  version is newer than the upgrade notes in premortem's table. The result is unknown, and not a pass.
fix: |
  Give the version, for example with --version. For a newer version, read its upgrade notes, and record them with
  readUpTo in a BreakingChanges table.
unless: |
  You have read the notes, and no change concerns this cluster.
sources:
  - https://helm.sh/docs/helm/helm_upgrade/
