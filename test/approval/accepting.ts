/** Accepts a generated change in each way that the product offers, and judges every edit of it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { verdictCodeOf } from '../../src/engine/decision/meaning.js';
import { begin, screenOf } from '../../src/review/state.js';
import { indexOf } from '../../src/review/subject.js';
import { folderWith, premortem } from '../cli/premortem.js';
import { type Files, json, run } from '../engine/decision/cluster.js';
import { DISPLAY, hostOf, NO_LISTENER, pressed, SMALL } from '../review/open.js';
import { type Change, changeOf, filesBefore, filesOf, HARMFUL, HARMLESS, PLAN_FILES } from './changes.js';
import { isLongRun } from '../long.js';

export const STRICT = 'failOn: review-first\n';

/** The configuration with the block that a report prints. */
export const pasted = (files: Files, report: string): Files => ({
  ...files,
  'premortem.yaml': `${files['premortem.yaml']}${/^ignores:\n(?: {2}.*\n)*/m.exec(report)?.[0].replaceAll('REASON', 'reviewed') ?? ''}`,
});

const below = (folder: string, files: Files) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

export const diff = (base: Files, head: Files, ...args: string[]) =>
  run({ ...below('base', base), ...below('head', head) }, 'diff', 'base', 'head', ...args);

/** The files after something has been done in their folder. */
async function afterWork(files: Files, work: (folder: string) => unknown): Promise<Files> {
  const { folder, remove } = folderWith(files);
  try {
    await work(folder);
    const names = [...Object.keys(files), ...readdirSync(folder).filter((name) => name.startsWith('premortem'))];
    return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  } finally {
    remove();
  }
}

/** Presses `a` on each open finding. A comment is used where the line can take one. */
async function acceptInReview(folder: string, prefersComments: boolean) {
  const host = hostOf(folder);
  try {
    for (let round = 0; round < 20; round++) {
      host.read();
      const subject = await host.open().simulate(NO_LISTENER);
      const { findings, timelines } = subject.report;
      const forms = await Promise.all(findings.map((_, row) => pressed(begin(subject, SMALL, DISPLAY), `1 ${'j '.repeat(row)}a`, host)));
      const findingOf = (form) => findings[indexOf(subject, screenOf(form).finding)];
      const form = forms.find((one) => findingOf(one) && verdictCodeOf(findingOf(one), timelines) !== 'no-impact-predicted');
      if (!form) return;
      const asComment = prefersComments && findingOf(form).evidence[0].place.file.endsWith('.yaml');
      const confirming = await pressed(form, `'reviewed' ${asComment ? "tab tab tab tab ' ' enter" : 'ctrl-s'}`, host);
      const isRefused = screenOf(confirming).name === 'accept';
      await pressed(confirming, isRefused ? "' ' enter y" : 'y', host);
    }
  } finally {
    host.close();
  }
}

const WAYS: Record<string, (files: Files) => Files | Promise<Files>> = {
  paste(files) {
    const { stdout } = run(files, 'lint');
    return pasted(files, stdout.includes('copy its entry from the output of --verbose') ? run(files, 'lint', '--verbose').stdout : stdout);
  },
  json(files) {
    const entries = json(files, 'lint').findings.flatMap(({ accept = [] }) => accept.map((entry) => ({ ...entry, reason: 'reviewed' })));
    return { ...files, 'premortem.yaml': `${files['premortem.yaml']}ignores: ${JSON.stringify(entries)}\n` };
  },
  review: (files) => afterWork(files, (folder) => acceptInReview(folder, false)),
  comments: (files) => afterWork(files, (folder) => acceptInReview(folder, true)),
  baseline: (files) => afterWork(files, (cwd) => premortem(['baseline', 'write', '--today', '2026-11-24'], { cwd })),
};

/** Carries the ignore comments of a plan over to its edited version. A comment moves with its line, or else keeps its position. */
function withComments(edited: string, original: string, accepted: string): string {
  const lines = edited.split('\n');
  const before = original.split('\n');
  for (const [, comments, line] of accepted.matchAll(/((?:^ *# premortem-ignore.*\n)+)(.*)/gm)) {
    const index = lines.includes(line) ? lines.indexOf(line) : before.indexOf(line);
    lines[index] = comments + lines[index];
  }
  return lines.join('\n');
}

export interface Trial {
  readonly label: string;
  readonly kind: 'unaccepted' | 'accepted' | 'harmful' | 'harmless';
  readonly isRight: boolean;
  readonly output: string;
}

/** A new snapshot can make a built-in drill worse. That is a concern of its own, which no entry for the plan covers. */
function withDrillAccepted(files: Files): Files {
  const config = files['premortem.yaml'];
  const entry = "  - { rule: outage/service-unreachable, plan: 'drill:patch-in-batches', reason: reviewed }\n";
  return { ...files, 'premortem.yaml': config + (config.includes('ignores:\n') ? '' : 'ignores:\n') + entry };
}

/** `isTried` selects edits by their index. */
async function trialsOfWay(change: Change, way: string, isTried: (index: number) => boolean): Promise<Trial[]> {
  const original = filesOf(change);
  const plans = ['shell', 'ansible'].includes(change.format) ? `plans: [${PLAN_FILES[change.format]}]\n` : '';
  const files = { ...original, 'premortem.yaml': STRICT + plans };
  const base = { ...filesBefore(change), 'premortem.yaml': STRICT };
  function judge(head: Files, earlier: Files = base) {
    if (way !== 'pull request') return run(head, 'lint', '--no-mitigations');
    const hasNewSnapshot = head['cluster.json'] !== earlier['cluster.json'];
    return hasNewSnapshot ? diff(withDrillAccepted(earlier), withDrillAccepted(head)) : diff(earlier, head);
  }
  const first = judge(files);
  const accepted = way === 'pull request' ? pasted(files, first.stdout) : await WAYS[way](files);

  const trial = (kind: Trial['kind'], name: string, { status, stdout, stderr }): Trial => ({
    label: `${change.format}, ${way}, ${name}`,
    kind,
    isRight: status === (kind === 'unaccepted' || kind === 'harmful' ? 1 : 0),
    output: stdout + stderr,
  });
  const trialsOfEdits = (kind: Trial['kind'], edits: typeof HARMFUL) =>
    Object.entries(edits).flatMap(([name, edit], index) => {
      if (!isTried(index)) return [];
      const edited = filesOf({ ...change, ...edit(change) });
      if (JSON.stringify(edited) === JSON.stringify(original)) return [];
      if (way === 'comments') edited['change.yaml'] = withComments(edited['change.yaml'], original['change.yaml'], accepted['change.yaml']);
      const head = { ...accepted, ...edited };
      const later = way === 'pull request' ? [trial(kind, `${name} in a later one`, judge(head, accepted))] : [];
      return [trial(kind, name, judge(head)), ...later];
    });
  return [
    trial('unaccepted', 'before', first),
    trial('accepted', 'accepted', judge(accepted)),
    ...trialsOfEdits('harmful', HARMFUL),
    ...trialsOfEdits('harmless', HARMLESS),
  ];
}

/** CI tries each way once, and the ways of a format share its edits. A long run tries each way that a format has, with all edits. */
const WAYS_IN_CI = { yaml: ['comments'], shell: ['paste', 'review'], ansible: ['json', 'baseline'], manifest: ['pull request'] };

export async function trialsOf(seed: number): Promise<Trial[]> {
  const change = changeOf(seed);
  const ofPlans = Object.keys(WAYS).filter((way) => way !== 'comments' || change.format === 'yaml');
  const ways = isLongRun ? [...(change.format === 'manifest' ? [] : ofPlans), 'pull request'] : WAYS_IN_CI[change.format];
  const trials: Trial[] = [];
  for (const [turn, way] of ways.entries())
    trials.push(...(await trialsOfWay(change, way, (index) => isLongRun || index % ways.length === turn)));
  return trials;
}
