/** Carries what follows the failure of a step from a reader to the `onFailure`, `continueAfter` or `deadlines` of that step. */
import { actionsWith } from '../../model/actions.js';
import { milliseconds } from '../../model/duration.js';
import { isReadOnlyCall } from '../../model/effects.js';
import { endsPlan, type OnFailure } from '../../model/plan.js';
import { parseCommand } from './commands/parse.js';
import { traitsOf } from './commands/programs.js';
import { type Consequence, FAILURE, type FailureSite, type RunbookStep } from './runbook.js';
import { type StepDocument } from '../../model/step-document.js';

const CALLS_API: ReadonlySet<unknown> = actionsWith('callsApi');

/** Whether a step writes to the API, and so takes an `onFailure`. */
export function writesToApi({ action, command }: StepDocument): boolean {
  if (action !== 'run') return action === 'configure' || CALLS_API.has(action);
  return parseCommand(String(command)).calls.some(
    (call) => traitsOf(call.program).callsApi && !isReadOnlyCall(call) && call.effect.kind !== 'inert',
  );
}

/** Whether the setup tool upgrades a node, or generates credentials. Such a step takes an `onFailure` only if its failure is ignored. */
export const runsSetupTool = ({ action, command }: StepDocument): boolean =>
  action === 'run' &&
  parseCommand(String(command)).calls.some(
    ({ effect, tags }) => effect.kind === 'installer-upgrade' || tags?.includes('generates-credentials'),
  );

/** Whether a step is a gate that can give up. */
export const canTimeOut = (step: RunbookStep): boolean => step[FAILURE]?.timeout !== undefined;

/** Marks a step as a gate that fails after this duration. */
export const withTimeout = (step: RunbookStep, timeout: string | undefined): RunbookStep =>
  timeout === undefined ? step : { ...step, [FAILURE]: { sites: [], timeout } };

/** Marks a step as a gate that fails unless it holds at once. */
export const asSingleCheck = (step: RunbookStep): RunbookStep => ({
  ...step,
  [FAILURE]: { sites: [], timeout: '0s', isSingleCheck: true },
});

/** How long a wait with an unknown limit lasts. Our own choice, stated in docs/reference/runbooks.md. */
export const UNKNOWN_LIMIT_SECONDS = 3600;

/** For the steps of a `premortem:` comment on a command whose failure the runbook expects: their gates can give up. */
export const withUnknownTimeouts = (steps: readonly RunbookStep[]): RunbookStep[] =>
  steps.map((step) => (step.document.action === 'gate' ? withTimeout(step, `${UNKNOWN_LIMIT_SECONDS}s`) : step));

/** The seconds after which one attempt of a gate fails. Zero for any other step. */
export const timeoutSeconds = (step: RunbookStep): number => (milliseconds(step[FAILURE]?.timeout ?? '0') ?? 0) / 1000;

/** Links a step to the command or task whose failure is its own. */
export const withSite = (step: RunbookStep, site: FailureSite): RunbookStep => ({
  ...step,
  [FAILURE]: { ...step[FAILURE], sites: [site] },
});

/** Replaces the steps inside all groups. */
export const mapLeaves = (steps: readonly RunbookStep[], replace: (step: RunbookStep) => RunbookStep | []): RunbookStep[] =>
  steps.flatMap((step) => (step.steps ? { ...step, steps: mapLeaves(step.steps, replace) } : replace(step)));

/** The first of several lists of the same shape, with the failure sites of all of them. */
export function withSitesOfAll(lists: readonly (readonly RunbookStep[])[]): RunbookStep[] {
  return lists[0]!.map((step, index) => {
    if (step.steps) return { ...step, steps: withSitesOfAll(lists.map((list) => list[index]!.steps!)) };
    const failures = lists.flatMap((list) => list[index]![FAILURE] ?? []);
    if (failures.length === 0) return step;
    const sites = new Set(failures.flatMap((failure) => failure.sites));
    return { ...step, [FAILURE]: { ...failures[0], sites: [...sites] } };
  });
}

/** What holds for all the executions that a step stands for. Undefined if it has no failure site. */
export function consequenceOf(step: RunbookStep): Consequence | undefined {
  const all = step[FAILURE]?.sites.map((site): Consequence => site.consequence ?? { kind: 'unknown' }) ?? [];
  // A last batch of one host has no others to finish.
  if (all.every(({ kind }) => endsPlan(kind))) return all.find(({ kind }) => kind === 'finish-batch') ?? all[0];
  const first = all.find(({ isAtEnd }) => !isAtEnd) ?? all[0];
  const isUniform = all.every(({ kind, isAtEnd }) => kind === first?.kind || (isAtEnd && first?.kind === 'skip-node'));
  const sparesNodes = all.every((one) => one.sparesNodes ?? (one.kind !== 'continue' && one.kind !== 'unknown'));
  return { ...first, kind: isUniform ? first!.kind : 'unknown', sparesNodes };
}

/** Nothing unless the limit is known, and its end keeps the further steps on the node from running. */
function deadlineFields(step: RunbookStep, after: string, consequence: Consequence): Pick<StepDocument, 'deadlines' | 'cleansUp'> {
  const { kind, isRetried, hasUnknownLength, cleansUp, mayStop } = consequence;
  const { isSingleCheck, isSettled } = step[FAILURE]!;
  const isKnown = !hasUnknownLength && (milliseconds(after) !== 0 || (isSingleCheck && !isRetried));
  const skipsNode = kind === 'skip-node' && !mayStop;
  if (!isKnown || isSettled || !(endsPlan(kind) || skipsNode || mayStop)) return {};
  return { deadlines: [{ after, ...(skipsNode && { skipsNode }) }], ...(cleansUp && { cleansUp }) };
}

function gateDocument(step: RunbookStep, consequence: Consequence): StepDocument {
  const { kind, seconds } = consequence;
  if (kind === 'retry') return step.document;
  const isOwnTimeout = seconds === undefined || seconds === timeoutSeconds(step);
  const limit = isOwnTimeout ? step[FAILURE]!.timeout! : `${Math.ceil(seconds)}s`;
  const deadline = step.document.deadlines ? {} : deadlineFields(step, limit, consequence);
  return { ...(!endsPlan(kind) && { continueAfter: limit }), ...step.document, ...deadline };
}

/** `inner` is what a playbook does after the failure, and `outer` what the script that has called it does. */
function combined(inner: OnFailure | undefined, outer: OnFailure): OnFailure {
  if (inner === undefined) return outer;
  return !endsPlan(inner) || endsPlan(outer) ? inner : 'unknown';
}

function actionDocument({ document }: RunbookStep, { kind, isRetried, sparesNodes, cleansUp }: Consequence): StepDocument {
  if (kind !== 'continue' && runsSetupTool(document)) return document;
  // Retries carry a call through a short outage of the API. They do not get a drain past a budget.
  if (kind === 'retry' || (endsPlan(kind) && isRetried && document.action !== 'drain')) return document;
  const { repeats: _repeats, ...once } = document;
  // Whatever else happens, a drain protects nothing if its nodes may stop after its failure.
  const isIgnored =
    document.action === 'drain' && !endsPlan(kind) && !sparesNodes && (kind === 'unknown' || document.onFailure !== undefined);
  return {
    ...(endsPlan(kind) ? document : once),
    ...(cleansUp && endsPlan(kind) && { cleansUp }),
    onFailure: isIgnored ? 'continue' : combined(document.onFailure, kind),
  };
}

/** Jobs that are folded into one batch share their steps, so `stop` would end them all. */
const withinBatch = (consequence: Consequence, batch: number): Consequence =>
  consequence.kind === 'stop' && consequence.isInJob && batch > 1 ? { ...consequence, kind: 'finish-batch' } : consequence;

/** Writes the consequences into the documents. Call it once loops are folded, so that it cannot keep iterations apart. */
export const withFailureFields = (steps: readonly RunbookStep[], batch = 1): RunbookStep[] =>
  steps.flatMap((step) => {
    const { each } = step.document;
    if (step.steps) return { ...step, steps: withFailureFields(step.steps, each?.batch ?? batch) };
    const consequence = consequenceOf(step);
    if (!consequence) return step;
    const document = canTimeOut(step) ? gateDocument(step, consequence) : actionDocument(step, withinBatch(consequence, batch));
    return { ...step, document, [FAILURE]: { ...step[FAILURE]!, isSettled: true } };
  });
