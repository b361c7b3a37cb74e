/** Of the readings of a script with fixed branches, the most disruptive is the plan. The others are simulated apart from it. */
import { sumOf } from '../../../model/collections.js';
import { lazy } from '../../../model/memoize.js';
import { withConditionDoubts } from '../conditional-steps.js';
import { createContext, LIMITS, unlessRefused } from '../context.js';
import { withFailureFields } from '../failures.js';
import { leavesOf, namedNodes, onlyWaits } from '../groups.js';
import { isDoubt } from '../recovery/record.js';
import type { FileSpan, Invocation, RunbookContext, RunbookProblem, RunbookStep } from '../runbook.js';
import { placeOf } from './checks.js';
import { type Variant, variantsOf } from './choices.js';
import { eventsFrom } from './failures/history.js';
import { resolveFailures } from './failures/replay.js';
import { hasFailed, type Run, runOnce, type Start } from './search.js';
import { reportDefaults } from './shell.js';
import { compareRanked, type Ranked, signatureOf } from './step-signatures.js';
import { isDisruptive, stopsHost } from './steps.js';

/** What all readings with fixed branches may cost together. The project's own limit. */
const OPERATIONS = 2 * LIMITS.operations;

type Recorded = Run & { readonly invocations: readonly Invocation[] };
type RankedVariant = Variant<Recorded> & Ranked;

function ranked(variant: Variant<Recorded>): RankedVariant {
  const { state } = variant.run;
  const steps = leavesOf(eventsFrom(state.history, 0).flatMap((event) => event.steps));
  const size = (test: (step: RunbookStep) => boolean): number => sumOf(steps.filter(test), (step) => namedNodes(step.document).length || 1);
  const rank = [Number(!hasFailed(variant.run)), size(stopsHost), size(isDisruptive), size((step) => !onlyWaits(step))];
  return { ...variant, rank, signature: lazy(() => state.steps.map(signatureOf).join()) };
}

const EACH_BRANCH = {
  severity: 'info',
  message: 'this condition is known only at run time: each of its branches is simulated',
  advice: 'the timeline shows only one',
} as const;

/** The first condition at which a variant leaves the plan. */
function conditionOf({ branches }: RankedVariant, main: RankedVariant): { at: FileSpan; condition: string } {
  const ofMain = new Map([...main.branches].map(([{ execution }, branch]) => [execution, branch]));
  const differing = [...branches].filter(([{ execution }, branch]) => ofMain.get(execution) !== branch);
  const [{ at, clauses }, branch] = (differing[0] ?? [...branches][0])!;
  const clause = branches.size === 1 ? clauses.get(branch) : undefined;
  return { at, condition: clause ?? 'in another branch' };
}

/** The doubts and recoveries of a variant, and a note that carries its steps. */
function notesOf(variant: RankedVariant, main: RankedVariant): RunbookProblem[] {
  const { initial, state, problems, invocations } = variant.run;
  const own = withConditionDoubts(problems, leavesOf(state.steps)).filter((problem) => isDoubt(problem) || problem.recovery);
  const doubts = own.filter(({ at }) => at !== state.jump?.at);
  const { at, condition } = conditionOf(variant, main);
  const note = { ...EACH_BRANCH, at };
  if (state.steps.length === 0 || variant.signature() === main.signature()) return [...doubts, note];
  const replayed = resolveFailures(initial, state);
  const steps = withFailureFields(state.steps);
  const endsEarly = hasFailed(variant.run);
  const recovery = { at, condition, before: [], steps, problems: [], invocations, variant: { endsEarly }, key: variant.signature() };
  return [...doubts, ...replayed, { ...note, recovery }];
}

const SAMPLED = {
  severity: 'warning',
  message: 'this condition is known only at run time, and only some combinations of its branches are simulated',
  advice: 'maintain one node at a time, or give the resulting list with --var',
} as const;

/** The reading to simulate. `root` stays if no step depends on a choice. */
export function withFixedBranches(root: Run, context: RunbookContext, start: Start): Run {
  const { spend } = createContext({}, OPERATIONS);
  const { doubted } = root.state.session;
  const variants = variantsOf<Recorded>({ ...root, invocations: [] }, (chosen) => {
    const invocations: Invocation[] = [];
    const run = unlessRefused(() => runOnce({ ...context, spend, invocations }, start, root.inputs, { doubted, chosen }));
    return run && { ...run, invocations };
  });
  const [main, ...others] = variants?.all.map(ranked).sort(compareRanked) ?? [];
  if (!variants || !main || (hasFailed(main.run) && !hasFailed(root))) return root;
  const runs = [main, ...others].map(({ run }) => run);
  context.invocations.length = 0;
  for (const invocation of main.run.invocations) context.invocations.push(invocation);
  for (const invocation of others.flatMap(({ run }) => run.invocations)) context.otherInvocations.push(invocation);
  for (const { state } of runs) reportDefaults(state, context);
  const notes = others.flatMap((other) => notesOf(other, main));
  const sampled = variants.sampled ? [{ ...SAMPLED, at: variants.sampled.at }] : [];
  const unreached = main.run.unreached.filter((at) => runs.every((run) => run.unreached.some((other) => placeOf(other) === placeOf(at))));
  return { ...main.run, unreached, roles: runs.flatMap(({ roles }) => roles), problems: [...main.run.problems, ...notes, ...sampled] };
}
