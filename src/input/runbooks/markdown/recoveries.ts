/** Reads the sections on rollback and troubleshooting, and the sentences and comments that handle a failure, as recoveries. */
import { actionsWith } from '../../../model/actions.js';
import { leavesOf, namedNodes, onlyWaits } from '../groups.js';
import { beforeLastJoin } from '../recovery/members.js';
import { afterFailedJoin, afterSteps, recoveryNotes } from '../recovery/record.js';
import type { FileSpan, RunbookProblem, RunbookStep } from '../runbook.js';
import { isDisruptive } from '../shell/steps.js';
import { nodesOfSteps } from './accounting/guesses.js';
import type { Block } from './blocks.js';
import { ownNodes } from './disruptions.js';
import type { Outline } from './outline.js';
import { namedTarget } from './prose/targets.js';
import { type Session, spanOf, textOf } from './session.js';

/** Text that applies only after a failure. */
export interface FailurePassage {
  /** The words of its heading or condition. */
  readonly title: string;
  readonly blocks: Block[];
  /** It has a heading, so its position does not say when the failure occurs. */
  readonly isSection: boolean;
}

const HAVE_NO_NODES: ReadonlySet<unknown> = actionsWith('clusterScoped', 'targetsPods');

/** Whether a step in a loop acts on the loop's node. */
const takesNode = (document: RunbookStep['document']): boolean =>
  namedNodes(document).length === 0 && (document.action === 'gate' || !HAVE_NO_NODES.has(document.action));

/** The steps one after another, each with its own nodes. */
function* unrolled(steps: readonly RunbookStep[], node?: string): Generator<RunbookStep> {
  for (const step of steps) {
    const { document } = step;
    if (document.each) for (const own of ownNodes(step)) yield* unrolled(step.steps!, own);
    else if (step.steps) yield* unrolled(step.steps, node);
    else yield node === undefined || !takesNode(document) ? step : { ...step, document: { ...document, nodes: [node] } };
  }
}

const isWrittenAfter = ({ at }: RunbookStep, { file, start }: FileSpan): boolean => at.file === file && at.start > start;

/** The steps that can precede the failure of a passage. */
function stepsAbove(plan: readonly RunbookStep[], { blocks, isSection }: FailurePassage): RunbookStep[] {
  const above: RunbookStep[] = [];
  for (const step of unrolled(plan)) {
    if (!isSection && isWrittenAfter(step, blocks[0]!.at)) break;
    above.push(step);
  }
  return above;
}

/** The node under maintenance that a passage is about: the one that it names, or else the first of the last group of nodes. */
function nodeInHand(session: Session, steps: readonly RunbookStep[], { blocks }: FailurePassage): string | undefined {
  const drains = steps.filter(({ document }) => document.action === 'drain');
  const work = (drains.length > 0 ? drains : steps.filter(isDisruptive)).filter((step) => nodesOfSteps(session, [step]).length > 0);
  const maintained = nodesOfSteps(session, work);
  const named = namedTarget(textOf(blocks), session.inventory)?.nodes.find((node) => maintained.includes(node));
  const last = work.filter(({ at }) => at.start === work.at(-1)!.at.start);
  return named ?? nodesOfSteps(session, last)[0];
}

/** The failure is noticed before the node returns to service. */
function untilUncordon(steps: readonly RunbookStep[], node: string | undefined): readonly RunbookStep[] {
  const end = steps.findIndex(({ document }) => document.action === 'uncordon' && namedNodes(document).includes(node ?? ''));
  return end < 0 ? steps : steps.slice(0, end);
}

function conditionOf({ title, isSection }: FailurePassage): string {
  const [condition = ''] = title.split(/[,:，：]/, 1);
  return isSection || !/^\W*(?:if|when|should|in case)\b/i.test(condition)
    ? `under "${condition}"`
    : condition.replace(/^\W*\w/, (start) => start.toLowerCase());
}

/** The steps before the join whose failure a passage may handle. A sentence among the steps is about the last one, unless it names the join. */
function beforeFailedJoin(
  { inventory }: Session,
  above: readonly RunbookStep[],
  { title, isSection }: FailurePassage,
): RunbookStep[] | undefined {
  const before = beforeLastJoin(above, inventory);
  return before && (isSection || /join/i.test(title) || above.slice(before.length + 1).every(onlyWaits)) ? before : undefined;
}

/** What a passage does. `problems` are those that are reported while it is read. */
export type PassageReader = (
  outline: Outline,
  blocks: readonly Block[],
) => { steps: RunbookStep[]; problems: RunbookProblem[]; inWords: FileSpan[] };

/** Call it once the plan has been read, because a passage uses the variables of its shell. */
export function readRecovery(main: Session, plan: readonly RunbookStep[], passage: FailurePassage, read: PassageReader): RunbookProblem[] {
  const { context } = main;
  const at = spanOf(passage.blocks.slice(0, 1));
  const above = stepsAbove(plan, passage);
  context.spend(at, above.length / 10);
  const node = nodeInHand(main, above, passage);
  const nodes = node === undefined ? undefined : [node];
  const session: Session = {
    ...main,
    isRecovery: true,
    latest: nodes,
    login: undefined,
    poweredOff: new Set(),
    cordoned: new Map(),
    upgraded: new Set(),
    labels: new Map(),
    inferred: new Map(),
    decisions: new Map(),
    requests: [],
  };
  const scope = nodes && ({ nodes, kind: 'each', isOnlyMeant: true, at: { file: at.file, start: 0, end: 0 } } as const);
  const outline = { session, frames: [{ level: 0, start: 0, scope }], instructions: [], visited: [], deferred: [], failurePassages: [] };
  const { length } = context.invocations;
  const { steps, problems, inWords } = read(outline, passage.blocks);
  const invocations = context.invocations.splice(length);
  const isOnNodes = nodesOfSteps(session, leavesOf(steps)).length > 0;
  const before = (): readonly RunbookStep[] => (isOnNodes ? untilUncordon(above, node) : above);
  const notes = recoveryNotes({ at, condition: conditionOf(passage), steps, problems, inWords, invocations, before });
  return notes.length === 0 ? [] : [...notes, ...afterFailedJoin(notes, beforeFailedJoin(main, above, passage))];
}

/** For the notes of the shell: adds the steps that are written above their commands. */
export function withEarlierSteps(note: RunbookProblem, plan: readonly RunbookStep[]): RunbookProblem {
  return afterSteps(note, () => {
    const own = note.recovery!.before[0]?.at ?? note.recovery!.at;
    const earlier: RunbookStep[] = [];
    for (const step of unrolled(plan)) {
      if (step.at.file === own.file && step.at.start >= own.start) break;
      earlier.push(step);
    }
    return earlier;
  });
}
