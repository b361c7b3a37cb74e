/** The commands that work on a plan. */
import { FORMATS } from '../../report/reporters.js';
import type { Definition } from '../command.js';
import {
  assumeCluster,
  color,
  config,
  encoding,
  drill,
  failOn,
  failOnDoubt,
  failOnUnknown,
  format,
  help,
  inventory,
  live,
  noIgnores,
  only,
  output,
  quiet,
  rendering,
  run,
  seed,
  selector,
  today,
  tolerate,
  scalable,
  variable,
} from './options.js';

export const LINT: Definition = {
  name: 'lint',
  usage: 'lint [PATH ...]',
  summary: 'check plans against inventories and dumps, and report what will break',
  details: `PATH is a file, a directory, or - for standard input (default: the working directory).
Plans and inventories are premortem documents. kubectl output and load balancer
configurations are read unmodified. A script, playbook, Markdown file or step table
that is named as PATH is read as a plan, and never executed. So is a script or playbook in a
directory, if it takes nodes down. Without a cluster, it is checked only for mistakes.

To write several formats in one run: -f sarif -o a.sarif -f markdown -o b.md

Exit status: 0 the plan passes; 1 it has an open mistake, harm, doubt or condition (see --fail-on);
2 invalid input or usage, or no cluster; 70 a bug in premortem.`,
  options: [
    { ...format, choices: FORMATS, paired: true },
    { ...output, paired: true },
    { name: 'verbose', help: 'print every finding, location, fix and assumption' },
    quiet,
    config,
    encoding,
    inventory,
    assumeCluster,
    { name: 'only-runbooks', help: 'check only the runbooks that are among the named files, or that use one' },
    { name: 'staged', help: 'read the files as git has staged them' },
    variable,
    run,
    drill,
    only,
    today,
    failOn,
    failOnDoubt,
    { name: 'stats', help: 'print the time spent on each rule to standard error' },
    failOnUnknown,
    { name: 'no-mitigations', help: 'do not simulate possible fixes: the same findings in less time' },
    {
      name: 'changed-since',
      value: 'REV',
      help: 'check only what changed since this git revision, and the files it refers to',
    },
    { name: 'gitops', help: 'render the manifests and apply them to the snapshots, as diff does' },
    ...rendering,
    tolerate,
    scalable,
    noIgnores,
    { name: 'shard', value: 'I/N', help: 'check only this shard of the clusters, and write a report for merge' },
    seed,
    color,
    help,
  ],
  usual: ['format', 'output', 'verbose', 'var', 'run', 'drill', 'fail-on'],
  takes: { least: 0, most: Number.POSITIVE_INFINITY, what: 'PATH' },
};

export const SIMULATE: Definition = {
  name: 'simulate',
  usage: 'simulate PLAN [PATH ...]',
  summary: 'print the predicted timeline of a plan, with its causes',
  details:
    'During the maintenance, use --started STEP=TIME and --now TIME to align the plan with actual\nprogress. Times are in the time zone of window.start.\n\nExit status: 0 the plan has no open harm or doubt; 1 it has one; 2 it could not be simulated.',
  options: [
    { ...format, choices: ['pretty', 'json'] },
    output,
    quiet,
    { name: 'verbose', help: 'with --now, --at or --cards: print every detail instead of a summary' },
    config,
    encoding,
    inventory,
    variable,
    only,
    failOn,
    today,
    { name: 'at', value: 'TIME', repeatable: true, help: 'print the cluster state at this offset, such as 9m10s' },
    { name: 'started', value: 'STEP=TIME', repeatable: true, help: 'when a step actually started, such as reboot-a=02:14' },
    { name: 'ended', value: 'STEP=TIME', repeatable: true, help: 'when a step actually ended' },
    { name: 'now', value: 'TIME', help: 'the current time: show what is broken, what is safe next, and when it recovers' },
    { name: 'cards', help: 'print a card for each step: whether to start, what to run, when to stop, how to roll back' },
    { name: 'rehearse', help: 'print the smallest experiment that tests each prediction' },
    { name: 'fault', value: 'HOST@STEP', repeatable: true, help: 'simulate a permanent failure of this host when the step starts' },
    { name: 'explore', value: 'N', help: 'maximum number of scenarios to simulate; the report states what was skipped' },
    seed,
    color,
    help,
  ],
  usual: ['format', 'output', 'var', 'at', 'started', 'now', 'cards'],
  takes: { least: 1, most: Number.POSITIVE_INFINITY, what: 'PLAN' },
};

export const FIX: Definition = {
  name: 'fix',
  usage: 'fix [NODE ...] [PATH ...]',
  summary: 'print the plan edits or the patches that remove the predicted impact',
  details: `With a plan, it edits gates, waits, order and batches, and inserts steps. The plan keeps all its
maintenance. Changes outside the plan are listed as prerequisites. A script or playbook gets the
repairs of its mistakes, also without a cluster. With --emit, the new script or playbook is linted
before it is printed, and the summary goes to standard error.

With a snapshot and no plan, it prints a script with the budgets, replicas, probes and preStop
sleeps that make the nodes drainable. If a PATH has their manifests, it prints a diff instead.
It never changes a cluster. --live, --selector, --notes and --format always select this mode.

With --migrate, it prints a diff of the entries that releases before 0.10.0 wrote. Make the report
with premortem 0.10.0, in the same folder: premortem lint --fail-on error -f json -o REPORT

Exit status: 0 the edited plan passes lint, or all nodes become drainable; 1 it still fails,
or harms remain; 2 invalid input or usage, or the file could not be written. A runbook counts as
edited only with --write. Without a cluster, it passes once no mistake or question is left.`,
  options: [
    { name: 'write', help: 'replace the plan, runbook or manifests, unless they have changed meanwhile' },
    { name: 'mitigate', help: 'in a runbook, also make edits that repair no mistake' },
    {
      name: 'emit',
      value: 'LANGUAGE',
      choices: ['shell', 'ansible'],
      help: 'print the fixed plan as a new script or playbook instead of the diff',
    },
    { name: 'migrate', value: 'REPORT', help: 'update the entries of earlier releases, from this JSON report of 0.10.0' },
    selector,
    { name: 'notes', help: 'also add the probes and preStop sleeps whose absence is only a note' },
    ...live,
    { ...format, choices: ['pretty', 'json'], help: 'format of the patches (default: pretty)' },
    output,
    { name: 'verbose', help: 'print every command of a prerequisite, and every name' },
    quiet,
    config,
    encoding,
    inventory,
    assumeCluster,
    variable,
    run,
    drill,
    today,
    failOn,
    tolerate,
    scalable,
    noIgnores,
    seed,
    help,
  ],
  usual: ['write', 'emit', 'selector', 'live', 'output', 'var'],
  takes: { least: 0, most: Number.POSITIVE_INFINITY, what: 'PATH' },
};

export const REVIEW: Definition = {
  name: 'review',
  usage: 'review [PATH ...]',
  summary: 'review findings and try fixes interactively in the terminal',
  details:
    'With a snapshot and no plan, review opens on the nodes. Choose what to do about each harm,\nand save the settings, the patches and the script.\nPress ? to list the keys, and q or Ctrl-C to quit. Input files are reloaded when they change.\nNo file is written until you confirm its diff. INK_SCREEN_READER=true implies --plain.\n\nExit status: 0 normal exit; 2 no terminal or invalid usage; 70 a bug in premortem.',
  options: [
    { name: 'plain', help: 'use a line-based interface, for screen readers and slow connections' },
    run,
    drill,
    config,
    encoding,
    inventory,
    variable,
    only,
    today,
    tolerate,
    scalable,
    seed,
    color,
    help,
  ],
  usual: ['plain', 'var', 'run', 'drill'],
  takes: { least: 0, most: Number.POSITIVE_INFINITY, what: 'PATH' },
};

export const IMPORT: Definition = {
  name: 'import',
  usage: 'import RUNBOOK [PATH ...]',
  summary: 'print a runbook as the ChangePlan that was understood',
  details: `RUNBOOK is a shell script, an Ansible playbook, a Markdown file or a step table. It is never executed.
PATH describes the cluster (default: the files beside the runbook).

Exit status: 0 the plan was printed; 1 it was printed, but has errors; 2 something could not be read.`,
  options: [output, config, encoding, inventory, variable, help],
  takes: { least: 1, most: Number.POSITIVE_INFINITY, what: 'RUNBOOK' },
};

export const LSP: Definition = {
  name: 'lsp',
  usage: 'lsp',
  summary: 'show mistakes and their repairs in an editor, as a language server',
  details: `An editor starts it, and speaks the Language Server Protocol on standard input and output. It checks
the unsaved text of scripts, playbooks, Markdown runbooks and YAML plans as lint does. It accepts no
risk, writes no file and uses no network. Relative paths start at the root of the workspace.`,
  options: [config, encoding, inventory, variable, { name: 'stdio', help: 'use standard input and output (the default)' }, help],
  takes: { least: 0, most: 0, what: '' },
};
