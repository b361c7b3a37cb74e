/** Finds the lines of a runbook that are no simulated steps, and their positions among the steps. */
import { uniqueBy } from '../../model/collections.js';
import type { Finding } from '../../model/finding.js';
import type { Hint, Loop, OmittedLine, Outline } from '../../model/outline.js';
import { type Place, placeKey, samePlace } from '../../model/place.js';
import { actionsOf, type Plan } from '../../model/plan.js';
import type { Source } from '../../source/source.js';
import { offsetsOf, overlaps } from '../read/explain/problem.js';
import { leavesOf, namedNodes } from './groups.js';
import { placeAt } from './problems.js';
import type { Invocation, RecoverySteps, RunbookLoop, RunbookStep } from './runbook.js';

const nodesOf = (steps: readonly RunbookStep[]): string[] => [
  ...new Set(steps.flatMap(({ document }) => namedNodes(document.each ?? document))),
];

function loopOf({ at, batchAt, steps, upstream }: RunbookLoop): Loop {
  const inner = [...steps, ...leavesOf(steps)];
  return {
    place: placeAt(at),
    isPlay: batchAt !== undefined,
    ...(upstream && { upstream }),
    batchPlace: placeAt(batchAt ?? at),
    nodes: nodesOf(inner),
    maintained: nodesOf(inner.filter(({ document }) => document.action !== 'run' && document.action !== 'gate')),
    steps: uniqueBy(
      inner.map((step) => placeAt(step.at)),
      placeKey,
    ),
  };
}

/** The kind of a command or task that gave no step. */
function kindOf({ shell, module, texts }: Invocation): OmittedLine['kind'] | undefined {
  const words = shell?.command.words ?? [];
  const isTimed = (): boolean => texts().some((text) => /^(?:seconds|minutes):/.test(text));
  const isPrompt = module === 'pause' ? !isTimed() : words[0] === 'read' && shell?.input === undefined;
  if (isPrompt) return 'wait';
  return words.includes('drain') && words.some((word) => word.startsWith('--dry-run')) ? 'dry-run' : undefined;
}

/** The omitted lines that were run, in the order of the run. */
function inRunOrder(invocations: readonly Invocation[], steps: readonly Place[], unread: readonly Place[]): OmittedLine[] {
  const stepKeys = new Set(steps.map(placeKey));
  const lines = new Map<string, OmittedLine & { readonly runs: number }>();
  const runsOf = new Map<string, number>();
  const runsSoFar = (step: Place | undefined): number => (step && runsOf.get(placeKey(step))) ?? 0;
  let after: Place | undefined;
  for (const invocation of invocations) {
    const own = placeAt(invocation.at);
    if (stepKeys.has(placeKey(own))) {
      after = own;
      runsOf.set(placeKey(own), runsSoFar(own) + 1);
      continue;
    }
    const doubted = unread.find((place) => overlaps(place, own));
    const kind = doubted ? 'unread' : kindOf(invocation);
    const key = JSON.stringify([own, after]);
    if (kind && !lines.has(key)) lines.set(key, { kind, place: doubted ?? own, after, runs: runsSoFar(after) });
  }
  return [...lines.values()].map(({ runs, ...line }) => ({ ...line, isAfterLoop: runs > 1 && runs === runsSoFar(line.after) }));
}

/** Text that was not run follows the last step above it. */
function inTextOrder(place: Place, steps: readonly Place[]): OmittedLine {
  const startOf = (one: Place): number => offsetsOf(one)?.start ?? 0;
  const above = steps.filter((step) => step.file === place.file && startOf(step) < startOf(place));
  return { kind: 'unread', place, after: above.toSorted((a, b) => startOf(a) - startOf(b)).at(-1) };
}

const isUnread = ({ doubt, guess, guessesHosts, severity }: Finding): boolean =>
  doubt !== undefined && severity !== 'info' && !guess && !guessesHosts && !doubt.hostWork;

/** A doubt at the very start of a file is about the whole runbook, unless it is at a command that stands there. */
const isAtLine = (place: Place, invocations: readonly Invocation[]): boolean =>
  Boolean(offsetsOf(place)?.start) || invocations.some(({ at }) => samePlace(placeAt(at), place));

const HINTS: readonly (readonly [Hint, RegExp])[] = [
  ['stop', /\bstop|\bshut|kill|manifest/i],
  ['delete', /\b(?:rm|mv)\b|\b(?:mov|delet|remov|clea[rn]|wip|empt|renam|purg)/i],
  ['leave-etcd', /etcd|member|\breset|remove.node/i],
  // A script or a playbook may do anything.
  [
    'undo',
    /uncordon|schedul|\bback\b|\b(?:re)?(?:start|enabl|join)|\bre(?:stor|sum|turn|vert|vers)|\bundo|\.\/|\.(?:sh|py|ya?ml)\b|\bmake /i,
  ],
];

const MAY_UNCORDON =
  /uncordon|schedul(?!er)|\benabl|\bback (?:in|on|to)|\bre(?:sum|turn|vert|vers)|\bundo|\.\/|\.(?:sh|py)\b|playbook|\bmake .*(?:node|=)|调度|恢复|スケジュ|스케줄|планир/i;

/** Words in another script than the Latin one may mean anything. */
export function hintsIn(words: string): Hint[] {
  const isForeign = /(?!\p{Script=Latin})\p{Letter}/u.test(words);
  const hints = HINTS.filter(([, pattern]) => isForeign || pattern.test(words)).map(([hint]) => hint);
  return MAY_UNCORDON.test(words) ? [...hints, 'uncordon'] : hints;
}

/** Of another file, only the name is at hand. */
function withHints(line: OmittedLine, { file, text }: Source): OmittedLine {
  const { start = 0, end = 0 } = offsetsOf(line.place) ?? {};
  const words = line.place.file === file ? text.slice(start, end) : line.place.file;
  return { ...line, hints: hintsIn(words) };
}

/** `findings` are those of the runbook's reader. `prose` is its text, if that is a document for people. */
export function outlineOf(
  plan: Plan,
  findings: readonly Finding[],
  { invocations, loops = [], inWords = [] }: Pick<RecoverySteps, 'invocations' | 'loops' | 'inWords'>,
  prose: Source | undefined,
): Outline {
  const steps = uniqueBy(
    actionsOf(plan.steps).map(({ at: { file, pointer } }) => ({ file, pointer })),
    placeKey,
  );
  const doubted = findings.filter(isUnread).map(({ evidence }) => evidence[0].place);
  // A task that only loads variables is no step, whatever they are.
  const known = [...steps, ...invocations.flatMap(({ module, at }) => (module === 'include_vars' ? placeAt(at) : []))];
  const unread = doubted.filter((place) => isAtLine(place, invocations) && !known.some((other) => overlaps(other, place)));
  const run = inRunOrder(invocations, steps, unread);
  const others = unread.filter((place) => !run.some((line) => line.place === place));
  const instructions = inWords.map((at): OmittedLine => ({ ...inTextOrder(placeAt(at), steps), kind: 'words' }));
  const omitted = [...run, ...others.map((place) => inTextOrder(place, steps)), ...instructions];
  return { loops: loops.map(loopOf), omitted: prose ? omitted.map((line) => withHints(line, prose)) : omitted };
}
