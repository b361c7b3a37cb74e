/** A step under an unknown condition is assumed to run. That assumption must not protect the steps that run in any case. */
import { actionsWith } from '../../model/actions.js';
import type { Call } from '../../model/effects.js';
import { omit } from '../../model/values.js';
import { parseCommand } from './commands/parse.js';
import { isEditingCall } from './objects/kubectl.js';
import { onlyRestores } from './recovery/record.js';
import type { FileSpan, RunbookProblem, RunbookStep } from './runbook.js';

type StepTest = (step: RunbookStep) => boolean;

function hasAction(actions: Iterable<string>): StepTest {
  const names: ReadonlySet<unknown> = new Set(actions);
  return ({ document }) => names.has(document.action);
}

const preparesAction = hasAction([
  'scale',
  'apply',
  'add',
  'rollout',
  'evict',
  'delete',
  'configure',
  'lb-member',
  'lb-connections',
  'failover',
]);
const stopsPods = hasAction(actionsWith('stopsHost', 'evictsPods'));
const stopsHost = hasAction(actionsWith('stopsHost'));
const placesPods = hasAction(actionsWith('targetsWorkload', 'targetsPods'));
const keepsPodsAway = hasAction(['cordon', 'taint']);
export const isDrain = hasAction(['drain']);

const callsIn = ({ document: { command } }: RunbookStep): readonly Call[] =>
  typeof command === 'string' ? parseCommand(command).calls : [];

const preparesCall = (call: Call): boolean =>
  isEditingCall(call) ||
  call.addonSetting !== undefined ||
  (call.effect.kind === 'workloads' && call.effect.action !== 'gate') ||
  call.toggles?.some(({ kind, isOn, isVital }) => kind === 'paused' && !isOn && isVital) === true;

export const mayPrepare: StepTest = (step) => preparesAction(step) || callsIn(step).some(preparesCall);

/** A server that is stopped first closes its connections before its host goes down. */
const stopsServer: StepTest = ({ document: { action, operation, component } }) =>
  action === 'restart' && operation === 'stop' && component === 'kube-apiserver';

/** What a step takes out of service (false) or brings back (true), by subject. The count of a `scale` may do either. */
function switchesOf(step: RunbookStep): (readonly [subject: string, isOn: boolean])[] {
  const { action, operation, component, workload, member } = step.document;
  if (action === 'restart' && operation !== undefined) return [[String(component), operation === 'start']];
  if (action === 'lb-member') return [[`member ${String(member)}`, operation === undefined || operation === 'enable']];
  if (action === 'scale') return [true, false].map((isOn) => [`replicas ${String(workload)}`, isOn]);
  if (action === 'shutdown' || action === 'start') return [['power', action === 'start']];
  return callsIn(step).flatMap(({ effect, subcommand = '', toggles = [] }) => [
    ...(/^rollout (?:pause|resume)$/.test(subcommand) ? [['rollouts', subcommand.endsWith('resume')] as const] : []),
    ...(effect.kind === 'manifests' ? [['manifests', effect.operation !== 'stop'] as const] : []),
    ...toggles.filter(({ isVital }) => isVital).map(({ subject, isOn }) => [subject, isOn] as const),
  ]);
}

/** `isCertain` tells the steps that run under no unknown condition. */
interface Branch {
  readonly leaves: readonly RunbookStep[];
  readonly has: StepTest;
  readonly isCertain: StepTest;
  readonly condition: string;
}

/** Whether the branch has a step of one kind, and a step of another kind follows outside it. */
function precedes({ leaves, has }: Branch, prepares: StepTest, relies: StepTest): boolean {
  const first = leaves.findIndex((step) => has(step) && prepares(step));
  return first >= 0 && leaves.slice(first + 1).some((step) => relies(step) && !has(step));
}

/** A condition that tests the manifest or the unit of a component only makes its start repeatable. */
const testsStateOf = (condition: string, component: string): boolean =>
  (/^(?:sudo )?(?:test|\[+) /.test(condition) && condition.includes(`/${component}.yaml`)) ||
  (condition.includes(' is-active ') && condition.includes(` ${component}`));

/** Whether only the branch brings back what another step takes out of service in any case. */
function hasOnlyRestoration({ leaves, has, isCertain, condition }: Branch): boolean {
  const switches = (step: RunbookStep, subject: string, isOn: boolean): boolean =>
    switchesOf(step).some((one) => one[0] === subject && one[1] === isOn);
  return leaves.some((step, index) => {
    const subjects = has(step)
      ? switchesOf(step).flatMap(([subject, isOn]) => (isOn && !testsStateOf(condition, subject) ? subject : []))
      : [];
    return subjects.some((subject) => {
      const out = leaves.findLastIndex((other, at) => at < index && !has(other) && switches(other, subject, false));
      const isRestoredAnyway = leaves.slice(out + 1).some((other) => isCertain(other) && switches(other, subject, true));
      return out >= 0 && isCertain(leaves[out]!) && !isRestoredAnyway;
    });
  });
}

const isReliedOn = (branch: Branch, maySkipDrain: boolean | undefined): boolean =>
  precedes(branch, mayPrepare, stopsPods) ||
  precedes(branch, keepsPodsAway, placesPods) ||
  precedes(branch, stopsServer, stopsHost) ||
  (maySkipDrain === true && precedes(branch, isDrain, stopsHost)) ||
  hasOnlyRestoration(branch);

/** Nothing relies on a drain if the runbook does no other work, not even after a failure. */
const onlyDrains = (problems: readonly RunbookProblem[], leaves: readonly RunbookStep[]): boolean =>
  leaves.every((step) => isDrain(step) || onlyRestores(step)) && !problems.some(({ recovery }) => recovery);

const keyOf = ({ file, start }: FileSpan): string => `${file} ${start}`;

/** Makes the note about a condition a doubt if the steps outside its branch may rely on it. `leaves` are all steps in order. */
export function withConditionDoubts(problems: readonly RunbookProblem[], leaves: readonly RunbookStep[]): RunbookProblem[] {
  const conditional = new Set(problems.flatMap(({ branch = [] }) => branch.map(keyOf)));
  const isCertain: StepTest = ({ at }) => !conditional.has(keyOf(at));
  return problems.map(({ branch, condition = '', maySkipDrain, ...problem }) => {
    if (maySkipDrain && onlyDrains(problems, leaves)) return omit(problem, ['isDoubt']);
    if (!branch?.length || problem.isDoubt) return problem;
    const own = new Set(branch.map(keyOf));
    if (!isReliedOn({ leaves, has: ({ at }) => own.has(keyOf(at)), isCertain, condition }, maySkipDrain)) return problem;
    return { ...problem, message: `${problem.message}; later steps may rely on its changes`, isDoubt: true };
  });
}
