/** What one call of a module does to nodes, and what it waits for. */
import { assign, cordons, type Observation, onStatus, type Part, STATUS, stepsIn, SUCCESS } from '../../../../model/procedure.js';
import { showUnknown } from '../../../../source/shell.js';
import { isReadOnlyCommand } from '../../commands/steps.js';
import { detached } from '../../delays.js';
import { consequenceOf } from '../../failures.js';
import { leavesOf, namedNodes, onlyWaits } from '../../groups.js';
import { check, partsOfStep, type Site } from '../../paths/effects.js';
import { leavesCordon } from '../../paths/undo-words.js';
import { placeAt } from '../../problems.js';
import type { RunbookProblem, RunbookStep } from '../../runbook.js';
import { isDetached, isDryRun, outcomeOf, recordNodeState } from '../action.js';
import { containsUnknown, OpenMapping, textOf } from '../jinja/values.js';
import { type Call, holdsFor, type Outcome } from '../modules/call.js';
import { conditionsOf, isAboutVersion, isRetried } from '../modules/shell.js';
import { noteRepository } from '../modules/versions.js';
import { COMMAND_MODULES } from '../task.js';
import { environmentOf, unknownConditions } from '../variables.js';
import { block, jump, newLabel, type Position } from './reading.js';
import { refOf, standInsIn } from './stand-ins.js';
import { wordsOf } from './values.js';

export interface Performed {
  /** They end at the first failure. */
  readonly parts: readonly Part[];
  readonly outcome: Outcome;
}

/** In the name of work that is not known, these words suggest that it protects the node itself. */
export const MAY_PROTECT = /drain|cordon|evict|schedulable/i;
const BOOT = /boot_?id|uptime/i;

/** Whether `until` reads earlier results, and nothing that an attempt could change. */
function pollsOldValue(call: Call, { reading }: Position): boolean {
  const { task, scope, target, at } = call;
  const name = textOf(task.fields['register']);
  const until = conditionsOf(call);
  const words = until.flatMap(wordsOf);
  if (words.includes(name) || words.some((word) => /^(?:ansible_|hostvars$|vars$|lookup$|query$|q$)/.test(word))) return false;
  let readsOwnResult = false;
  const own = new OpenMapping(name, () => void (readsOwnResult = true));
  const environment = environmentOf(scope, { ...target, loopVariables: { ...target.loopVariables, [name]: own } }, at);
  for (const condition of until) unknownConditions([condition], environment);
  return !readsOwnResult && words.some((word) => reading.results.has(word));
}

/** Whether a task is repeated until its Node reports a certain version. The plan takes such a condition to hold at once. */
function awaitsVersion(call: Call, text: string): boolean {
  const conditions = conditionsOf(call);
  const readsVersion = /(?:kubelet|kernel)Version/.test(text + conditions.join());
  const comparesVersion = (condition: string): boolean => isAboutVersion(condition) && !/ or |!=|\bnot\b/.test(condition);
  return readsVersion && conditions.some(comparesVersion) && holdsFor(call, 'until', { rc: 1, failed: true, stdout: '' }) !== true;
}

/** Runs the module with a shell of its own, so that it sees nothing of other paths. A wait for a new boot finds one reboot. */
function runAlone(call: Call, text: string): { outcome: Outcome; problems: RunbookProblem[]; risks: string[] } {
  const problems: RunbookProblem[] = [];
  const shellProblems: RunbookProblem[] = [];
  const context = { ...call.run.context, report: (problem: RunbookProblem) => void problems.push(problem) };
  const shell = call.run.openShell(context, shellProblems);
  const run = { ...call.run, context, shell, shellProblems, minorTasks: new Map() } as Call['run'];
  const waits = isRetried(call) || /\b(?:until|while|for)\b/.test(text);
  if (waits && BOOT.test(text + conditionsOf(call).join()))
    for (const host of standInsIn(`${text} ${call.node}`)) shell.run({ text: 'reboot', at: call.at, hosts: [host], isolated: true });
  shellProblems.length = 0;
  noteRepository(call);
  const outcome = outcomeOf({ ...call, run });
  const risks = [...run.minorTasks.values()].flatMap((task) => [...task.risks.values()].map(({ kind }) => kind));
  return { outcome, problems, risks };
}

/** A step sets the status of its task, unless the command goes on or ends well after its failure. */
function withinCommand(step: RunbookStep, parts: readonly Part[], end: number): Part[] {
  if (!parts.some((part) => 'canFail' in part && part.canFail)) return [...parts];
  const { kind = 'stop', fails = true } = consequenceOf(step) ?? {};
  if (fails || kind === 'unknown' || kind === 'retry') return [...parts, onStatus([], [jump(end)])];
  return [...parts, onStatus([], [assign(STATUS, SUCCESS), ...(kind === 'continue' ? [] : [jump(end)])])];
}

function partsOfSteps(call: Call, steps: readonly RunbookStep[], site: Site, position: Position): Part[] {
  const end = newLabel(position);
  const body = leavesOf(steps).flatMap((step) => {
    const { document } = step;
    recordNodeState(call.run, step);
    const isOfAllNodes = onlyWaits(step) && standInsIn(textOf(namedNodes(document))).length > 2;
    const draft = isOfAllNodes ? { ...document, nodes: ['*'] } : document;
    const [mentioned] = standInsIn(textOf(document.command));
    const isAwaited = call.task.module.endsWith('reboot') && document.action === 'reboot';
    const own = { ...site, host: undefined, mentioned, canFail: site.canFail && consequenceOf(step)?.kind !== 'retry' };
    const parts = partsOfStep(isAwaited ? { ...draft, async: false } : draft, own);
    return withinCommand(step, parts.map(withRefs(position, textOf(document.command))), end);
  });
  return body.length > 0 ? [block(end, body)] : [];
}

const withRefs =
  (position: Position, words: string) =>
  (part: Part): Part => {
    if (part.kind === 'branch')
      return { ...part, arms: part.arms.map((arm) => ({ ...arm, parts: arm.parts.map(withRefs(position, words)) })) };
    if (part.kind !== 'step' && part.kind !== 'check') return part;
    const node = part.node === undefined ? undefined : refOf(position, part.node);
    const isUnread = part.kind === 'step' && part.effect === 'unknown' && MAY_PROTECT.test(words);
    return isUnread ? { ...part, node, effect: 'unread' } : { ...part, node };
  };

/** The shell has unrolled a loop over the stand-ins, or has taken one arm of a branch that decides about a drain. */
function losesPaths(steps: readonly RunbookStep[], parts: readonly Part[], text: string): boolean {
  const worked = leavesOf(steps).flatMap((step) => (onlyWaits(step) ? [] : namedNodes(step.document)));
  if (steps.some(({ document }) => document.each) || standInsIn(worked.join()).length > 2) return true;
  const effects = stepsIn(parts).map(({ effect }) => effect as string);
  const written = [...text.matchAll(/ (drain|cordon|uncordon) /g)].map(([, verb]) => verb!);
  return (
    /\b(?:if|case|for|xargs) |&&|\|\|/.test(text) && /\b(?:kubectl|oc)\b/.test(text) && written.some((verb) => !effects.includes(verb))
  );
}

const ASKS_OTHERS = /(?<!system|journal)ctl\b|\b(?:oc|helm|ps|curl|wget|ssh|nc|ping|status|health)\b/;
const QUERIES = /^(?:uri|ping|setup|async_status|wait_for\w*|k8s_info)$/;

/** Whether a task without a step may still hold the play back. */
function mayCheck(call: Call, text: string): boolean {
  const { module, fields } = call.task;
  if (isRetried(call) || 'failed_when' in fields) return fields['failed_when'] !== false || isRetried(call);
  if (!COMMAND_MODULES.has(module)) return QUERIES.test(module);
  // The boot ID is read so that a later task can compare it.
  return !BOOT.test(text) && ('register' in fields || isReadOnlyCommand(showUnknown(text)));
}

/** One query of a host about itself, such as for a version, says nothing about the host before it. */
const asksOwnHost = (call: Call, text: string): boolean =>
  !isRetried(call) && call.host === call.target.host && isReadOnlyCommand(showUnknown(text)) && !ASKS_OTHERS.test(text);

const RUNS_MORE = /[;&`]|\n\s*\S|\$\(|\|(?! *(?:grep|awk|jq|cut|tr) )/;

/** Nor does one query of the API about a node, wherever it runs. */
function getsOneNode(call: Call, text: string): boolean {
  const [, operand = '', rest = ''] = /^\s*(?:\S+ )?\S*(?:kubectl|oc) (?:--\S+ )*get (?:nodes?|no)[ /]+(\S+)(.*)$/s.exec(text) ?? [];
  return !isRetried(call) && standInsIn(operand).length === 1 && standInsIn(rest).length === 0 && !RUNS_MORE.test(rest);
}

function pauseOf({ args }: Call, site: Site): Part[] | undefined {
  const { seconds, minutes } = args();
  if ((seconds ?? minutes) === undefined) return [check('person', undefined, { ...site, canFail: false })];
  return containsUnknown([seconds, minutes]) ? [{ kind: 'pause', seconds: undefined, at: site.at }] : undefined;
}

export function perform(call: Call, position: Position): Performed {
  const { task, at } = call;
  const { cmd, _raw, argv } = call.args();
  const written = COMMAND_MODULES.has(task.module) ? textOf(cmd ?? _raw ?? argv) : textOf(call.args());
  const text = call.withNodes!(written);
  const { outcome, problems, risks } = runAlone(call, text);
  if (isDryRun(call)) return { parts: [], outcome };
  const [mentioned] = standInsIn(text);
  const site: Site = { at: placeAt(at), host: call.node, mentioned, canFail: !isDetached(call) };
  const words = COMMAND_MODULES.has(task.module) ? '' : `${task.module} ${Object.keys(call.args()).join()}`;
  const finish = (parts: readonly Part[]): Performed => ({ parts: parts.map(withRefs(position, words)), outcome });
  const isOnlyWork = (): boolean => leavesCordon(`${task.module} ${written}`, call.host === call.target.host && call.node !== undefined);
  const step = (effect: 'unknown' | 'unread' | 'change', node = mentioned ?? call.node): Part[] => [
    {
      kind: 'step',
      effect,
      node,
      at: site.at,
      canFail: site.canFail,
      ...outcome.unknown,
      leavesCordon: effect === 'unknown' && isOnlyWork(),
    },
  ];
  const observing = (observes: Observation): Performed => finish([check(observes, mentioned, site)]);

  const steps = isDetached(call) ? detached(outcome.steps) : outcome.steps;
  const parts = partsOfSteps(call, steps, site, position);
  const isDeclared = (task.directive ?? task.effectComment) !== undefined;
  const pause = task.module === 'pause' && !isDeclared && pauseOf(call, site);
  if (pause) return finish(pause);
  if (outcome.unknown) return finish(step('unknown'));
  const isUnread = problems.some(({ severity }) => severity === 'error') && stepsIn(parts).length === 0;
  const drainsInBackground = isDetached(call) && stepsIn(parts).some(cordons);
  if (isUnread || drainsInBackground || losesPaths(steps, parts, text)) return finish(step('unread'));
  if (stepsIn(parts).length > 0 || isDeclared) return { parts, outcome };
  if (pollsOldValue(call, position)) return observing('old-value');
  if (awaitsVersion(call, text)) return observing('renewed');
  if (parts.length > 0) return { parts, outcome };
  if (risks.some((kind) => kind !== 'remote')) return finish(step('change', call.node));
  if (!mayCheck(call, text)) return finish([]);
  if (getsOneNode(call, text)) return observing('unknown');
  return finish([asksOwnHost(call, text) ? check('host', call.node, site) : check('unknown', undefined, site)]);
}
