/** The commands that compare, accept or combine findings. */
import { FORMATS } from '../../report/reporters.js';
import type { Definition } from '../command.js';
import {
  assumeCluster,
  color,
  config,
  encoding,
  failOn,
  failOnDoubt,
  failOnUnknown,
  format,
  help,
  inventory,
  noIgnores,
  only,
  output,
  quiet,
  rendering,
  seed,
  today,
  tolerate,
  scalable,
  variable,
} from './options.js';

export const DIFF: Definition = {
  name: 'diff',
  usage: 'diff BASE [HEAD]',
  summary: 'compare the findings and impacts of two versions: new, worse, better, gone',
  details: `BASE and HEAD are directories, files or git revisions (default HEAD: the working directory).
Moved lines and renamed files are ignored. A finding that the change suppresses is reported as
accepted, not as gone. Markdown is empty if the change reaches no cluster and changes no finding.

To write several formats in one run: -f json -o a.json -f markdown -o b.md

Exit status: 0 the change passes; 1 a harm is new or worse, or a plan that the change edits does
not pass lint (see --fail-on); 2 HEAD is unreadable, or invalid usage.
Without --fail-on, the stricter failOn of BASE and HEAD applies.`,
  options: [
    { ...format, choices: ['pretty', 'markdown', 'github', 'json', 'sarif'], paired: true },
    { ...output, paired: true },
    { name: 'show-diff', help: 'also print the rendered diff and what was not judged (in Markdown, up to the size of a comment)' },
    { name: 'staged', help: 'compare BASE with the files that git has staged' },
    quiet,
    config,
    encoding,
    inventory,
    assumeCluster,
    variable,
    only,
    today,
    failOn,
    failOnDoubt,
    ...rendering,
    tolerate,
    scalable,
    noIgnores,
    seed,
    help,
  ],
  refuses: {
    shard: 'diff compares all clusters on all cores; to use several machines, run lint --changed-since REV --shard I/N, then merge',
  },
  usual: ['format', 'output', 'show-diff', 'fail-on', 'allow-remote'],
  takes: { least: 1, most: 2, what: 'BASE' },
};

export const BASELINE: Definition = {
  name: 'baseline',
  usage: 'baseline write|prune [PATH ...]',
  summary: 'accept the current findings, or remove resolved ones from the baseline',
  details: `write creates premortem-baseline.json next to the configuration. Its findings are suppressed as
long as their severity, locations and predicted impact do not grow. A baseline can only shrink:
prune removes resolved findings, and no command adds new ones.

Exit status: 0 success; 2 invalid input, or a baseline already exists.`,
  options: [
    quiet,
    config,
    encoding,
    inventory,
    variable,
    today,
    { name: 'gitops', help: 'use the findings of lint --gitops' },
    ...rendering,
    seed,
    help,
  ],
  refuses: {
    shard:
      'a baseline covers all clusters, and one shard cannot determine which findings are resolved; it is created in one run, on all cores',
  },
  takes: { least: 1, most: Number.POSITIVE_INFINITY, what: 'write or prune' },
};

export const MERGE: Definition = {
  name: 'merge',
  usage: 'merge REPORT ...',
  summary: 'combine the output of lint --shard into one report',
  details:
    'Pass each shard of a run exactly once. The output is identical to that of an unsharded run.\n\nExit status: as for an unsharded run; 2 if a shard is missing or belongs to another run.',
  options: [
    { ...format, choices: FORMATS, paired: true },
    { ...output, paired: true },
    { name: 'verbose', help: 'print every finding, location, fix and assumption' },
    config,
    failOn,
    failOnUnknown,
    color,
    help,
  ],
  takes: { least: 1, most: Number.POSITIVE_INFINITY, what: 'REPORT' },
};
