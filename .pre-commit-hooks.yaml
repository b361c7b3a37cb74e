# A hook for pre-commit (https://pre-commit.com). If a commit changes a plan, inventory or dump, all of them are checked, because they depend on each other.
# With many clusters, `args: [--changed-since, HEAD]` checks only the changed files. `pre-commit run --all-files` then checks nothing.
- id: premortem
  name: premortem
  description: Says what a Kubernetes change plan will break, before the maintenance
  # The first run builds premortem in pre-commit's clone, which takes about a minute and needs Node and npm.
  entry: src/tooling/pre-commit.mjs lint --staged --quiet --format pretty
  language: script
  files: \.(ya?ml|json|conf|cfg|txt|sh|bash)$
  pass_filenames: false
  require_serial: true
- id: premortem-manifests
  name: premortem diff
  description: Says what a change of manifests, plans or snapshots will break. A harm that HEAD already has passes, unless its plan is edited
  entry: src/tooling/pre-commit.mjs diff HEAD --staged --assume-cluster --quiet --format pretty
  language: script
  # pre-commit skips other hooks if a commit only deletes files.
  always_run: true
  pass_filenames: false
  require_serial: true
# Each runbook that is changed, or that uses a changed file, is checked against its cluster. Without one, it is checked for mistakes on a typical cluster.
- id: premortem-runbooks
  name: premortem runbooks
  description: Finds the mistakes in scripts, playbooks and Markdown runbooks that maintain a Kubernetes cluster
  entry: src/tooling/pre-commit.mjs lint --staged --only-runbooks --assume-cluster --quiet --format pretty
  language: script
  types: [text]
  # A script may have no extension.
  files: (?i)(^|/)[^./]+$|\.(sh|bash|md|markdown|mdx|ya?ml|csv|tsv|just|j2|jinja2?|erb|tpl|tmpl|tftpl|gotmpl|json|ini|cfg|conf|env|txt|list|inc|lib|mk)$
  require_serial: true
