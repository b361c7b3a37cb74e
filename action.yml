# Checks manifests, change plans and snapshots in a GitHub workflow. It annotates the changed lines, and writes a step summary, a SARIF file
# for code scanning and Markdown for a comment. It builds premortem from its own checkout with Node 20.19 or later, which GitHub's runners have.
name: premortem
description: Says what a Kubernetes change plan will break, before the maintenance
author: premortem
branding: { icon: activity, color: red }

inputs:
  paths:
    description: Files and folders to check, one per line
    default: .
  fail-on:
    description: 'The lowest severity that fails the step: error, warning, info or never'
    default: error
  changed-since:
    description: 'Check only what changed since this revision. HEAD^ is the base of a pull request that was checked out with fetch-depth: 2'
    default: ''
  diff:
    description: 'With changed-since, also run premortem diff on the whole repository: true, false, or auto (if paths is the whole repository)'
    default: auto
  allow-remote:
    description: Let kustomize and helm download the bases and charts that the repository names
    default: 'false'
  config:
    description: The configuration file. By default it is searched for in the folders above the paths
    default: ''
  sarif:
    description: The path of the SARIF file to write
    default: premortem.sarif
  markdown:
    description: The path of the Markdown file to write, for a pull request comment
    default: premortem.md
  package:
    description: A tarball, git URL or other package for npm to install, instead of building the checkout of this action
    default: ''

outputs:
  status:
    description: 'The exit status: 0 passed, 1 a finding is at or above fail-on, 2 an input could not be read'
    value: ${{ steps.premortem.outputs.status }}
  sarif:
    description: The path of the SARIF file
    value: ${{ steps.premortem.outputs.sarif }}
  markdown:
    description: The path of the Markdown report
    value: ${{ steps.premortem.outputs.markdown }}
  diff-markdown:
    description: The path of the Markdown report of premortem diff, or empty if it did not run
    value: ${{ steps.premortem.outputs.diff }}

runs:
  using: composite
  steps:
    - id: premortem
      shell: bash
      # Inputs are passed as environment variables, so that they cannot inject commands into the script.
      env:
        PATHS: ${{ inputs.paths }}
        FAIL_ON: ${{ inputs.fail-on }}
        CHANGED_SINCE: ${{ inputs.changed-since }}
        DIFF: ${{ inputs.diff }}
        ALLOW_REMOTE: ${{ inputs.allow-remote }}
        CONFIG: ${{ inputs.config }}
        SARIF: ${{ inputs.sarif }}
        MARKDOWN: ${{ inputs.markdown }}
        PACKAGE: ${{ inputs.package }}
      run: |
        set +e -uo pipefail
        if [ -n "$PACKAGE" ]; then
          premortem() { npm exec --yes --package "$PACKAGE" -- premortem "$@"; }
        else
          premortem() { node "$GITHUB_ACTION_PATH/dist/cli.cjs" "$@"; }
          node "$GITHUB_ACTION_PATH/src/tooling/prepare.mjs"
        fi
        # npm fails with status 1, which would read as a finding.
        if ! premortem --version > /dev/null; then
          echo "::error::premortem could not be installed"
          echo "status=2" >> "$GITHUB_OUTPUT"
          exit 2
        fi
        common=(--fail-on "$FAIL_ON")
        if [ -n "$CONFIG" ]; then common+=(--config "$CONFIG"); fi
        if [ "$ALLOW_REMOTE" = true ]; then common+=(--allow-remote); fi
        options=(--gitops "${common[@]}" -f github -f sarif -o "$SARIF" -f markdown -o "$MARKDOWN")
        if [ -n "$CHANGED_SINCE" ]; then options+=(--changed-since "$CHANGED_SINCE"); fi
        paths=()
        while IFS= read -r path; do
          if [ -n "$path" ]; then paths+=("$path"); fi
        done <<< "$PATHS"
        premortem lint "${options[@]}" -- "${paths[@]}"
        status=$?

        # GitHub ignores SARIF suppressions and would open an alert for each accepted finding.
        if [ -s "$SARIF" ]; then
          node -e '
            const fs = require("node:fs");
            const log = JSON.parse(fs.readFileSync(process.env.SARIF, "utf8"));
            for (const run of log.runs) run.results = run.results.filter((result) => !result.suppressions?.length);
            fs.writeFileSync(process.env.SARIF, JSON.stringify(log));
          ' || status=2
        fi

        if [ "$DIFF" = auto ] && [ "${paths[*]:-.}" = . ]; then DIFF=true; fi
        if [ "$DIFF" = true ] && [ -n "$CHANGED_SINCE" ]; then
          base=$(git merge-base --end-of-options "$CHANGED_SINCE" HEAD) || base=$CHANGED_SINCE
          comment=${MARKDOWN%.md}-diff.md
          premortem diff "${common[@]}" -f github -f markdown -o "$comment" -- "$base"
          changed=$?
          if [ "$changed" -gt "$status" ]; then status=$changed; fi
          echo "diff=$comment" >> "$GITHUB_OUTPUT"
        fi
        {
          echo "status=$status"
          echo "sarif=$SARIF"
          echo "markdown=$MARKDOWN"
        } >> "$GITHUB_OUTPUT"
        exit "$status"
