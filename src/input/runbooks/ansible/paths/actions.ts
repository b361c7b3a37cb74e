/** A task that calls a module, with its failure, its result and its notifications. */
import { assign, everyPart, FAILURE, onStatus, type NodeEffect, type Part, STATUS, stepsIn, SUCCESS } from '../../../../model/procedure.js';
import { unknownValue } from '../../../../source/shell.js';
import { callOf, setFact } from '../action.js';
import { ABOUT_LIMIT } from '../checks.js';
import { keywordOf, loopKeyOf } from '../iterations.js';
import { isTemplate } from '../jinja/evaluate.js';
import { isYes, listOf, mappingOf, memberOf, namesOf, numberOf, textOf } from '../jinja/values.js';
import { type Call, holdsFor, type Outcome, resultOf } from '../modules/call.js';
import { identifiesHost } from '../modules/own-node.js';
import { COMMAND_MODULES, keyOfTask, type Task } from '../task.js';
import { environmentOf } from '../variables.js';
import { guarded } from './conditions.js';
import { perform } from './modules.js';
import { failing, limitHosts, type Position } from './reading.js';
import { standInsIn, withNamedNodes } from './stand-ins.js';
import { failsTask, isChoice, sourceOf, statusOf } from './values.js';

const MAY_CHANGE_NOTHING: ReadonlySet<NodeEffect> = new Set(['change', 'other', 'unknown', 'unread']);

const asksCluster = ({ module, args }: Task): boolean => module.startsWith('k8s') || /kubectl|\boc\b/.test(textOf(args));

/** A fact keeps its value for commands. Conditions follow only Booleans that are written out. */
function setFacts({ task, run, target, at }: Call, { facts = {} }: Outcome, position: Position): Part[] {
  const { sources, flags, results } = position.reading;
  const host = run.host(target.host);
  return Object.entries(facts).flatMap(([name, value]) => {
    const written = textOf(mappingOf(task.args)[name] ?? '{{');
    const expression = written.match(/(?<=\{[{%]).*?(?=[}%]\})/gs)?.join(' ') ?? '';
    const isFlag = typeof value === 'boolean' && !isTemplate(written) && (flags.has(name) || !host.facts.has(name));
    const source = sourceOf(expression, position) === 'cordon' ? 'cordon' : 'cluster';
    sources.set(name, expression !== '' && isChoice(expression, position, at) ? 'choice' : source);
    flags[isFlag ? 'add' : 'delete'](name);
    results.delete(name);
    if (identifiesHost(task, host)) host.identities.add(name);
    setFact(host, name, value);
    return isFlag ? assign(name, String(value)) : [];
  });
}

function register(call: Call, outcome: Outcome, changes: true | undefined, { reading, play }: Position): void {
  const { task, run, target } = call;
  const name = textOf(task.fields['register']);
  const host = run.host(target.host);
  // What the stand-in cluster says about its nodes is of use only for a node that the task names.
  const isInvented = asksCluster(task) && standInsIn(call.withNodes!(textOf(call.args()))).length === 0;
  setFact(host, name, loopKeyOf(task) ? unknownValue(name) : resultOf(call, isInvented ? { steps: [] } : outcome));
  if (identifiesHost(task, host)) host.identities.add(name);
  const asksForCordon = /unschedulable|SchedulingDisabled/i.test(textOf(task.args));
  reading.sources.set(name, asksForCordon ? 'cordon' : asksCluster(task) ? 'cluster' : 'host');
  reading.flags.delete(name);
  const stat = outcome.result?.['stat'];
  reading.results.set(name, { call, changes, found: memberOf(stat, 'exists') === true ? stat : undefined });
  play.registered.add(name);
}

function notify(call: Call, changes: boolean | undefined, { play }: Position): Part[] {
  const topics = listOf(keywordOf(call, 'notify')).map(textOf);
  if (topics.length === 0 || changes === false) return [];
  const variable = `notified by ${keyOfTask(call.task)}`;
  for (const topic of topics) play.notifiers.getOrInsert(topic, new Set()).add(variable);
  play.notifications.add(variable);
  const notifying = [assign(variable, 'true')];
  return changes ? notifying : [{ kind: 'branch', arms: [{ parts: notifying }, { parts: [] }] }];
}

/** An `ignore_errors` that depends on a variable has its default value. */
const ignoresErrors = (call: Call): boolean => isYes(keywordOf(call, 'ignore_errors'));

function failOrAssert(call: Call, position: Position): Part[] {
  const { task, at, scope } = call;
  const conditions = listOf(mappingOf(task.args)['that']);
  position.play.needsLimit ||= ABOUT_LIMIT.test(textOf([conditions, scope.conditions]));
  if (ignoresErrors(call) || task.fields['failed_when'] === false) return [];
  if (task.module === 'fail') return failing(position);
  const violation = `not (${conditions.map((condition) => `(${textOf(condition)})`).join(' and ')})`;
  return conditions.length === 0 ? [] : guarded([violation], position, at, () => failing(position));
}

/** `add_host` runs once for a play, so only a loop or a further task gives its group several hosts. */
function noteGroups({ task, args }: Call, { reading }: Position): Part[] {
  const { groups, group, groupname, key } = args();
  const isRepeated = task.module === 'group_by' || loopKeyOf(task) !== undefined;
  for (const name of namesOf(groups ?? group ?? groupname ?? key)) reading.groups.set(name, isRepeated || reading.groups.has(name));
  return [];
}

export function actionParts(task: Task, position: Position): Part[] {
  const { scope, target } = position;
  const call = withNamedNodes(callOf({ task, scope, target, environment: environmentOf(scope, target, task.at) }), position);
  if (task.directive === undefined && (task.module === 'fail' || task.module === 'assert')) return failOrAssert(call, position);
  if (task.module === 'add_host' || task.module === 'group_by') return noteGroups(call, position);
  const { parts, outcome } = perform(call, position);
  const limit = isYes(keywordOf(call, 'run_once')) ? 'one-of-batch' : numberOf(keywordOf(call, 'throttle')) !== 0 && 'some';
  if (limit) limitHosts(parts, limit, position);

  const acts = COMMAND_MODULES.has(task.module) || stepsIn(parts).some(({ effect }) => !MAY_CHANGE_NOTHING.has(effect));
  const changes = 'changed_when' in task.fields ? holdsFor(call, 'changed_when', {}) : acts || undefined;
  const success = [...setFacts(call, outcome, position), ...notify(call, changes, position)];
  // If `failed_when` depends on the output, its author has provided for the failures that matter.
  const isTolerated = ignoresErrors(call) || failsTask(call, true) === false;
  const name = textOf(task.fields['register']);
  if (name) register(call, outcome, acts || undefined, position);
  if (!everyPart(parts).some((part) => 'canFail' in part && part.canFail)) {
    const statuses = isTolerated || 'failed_when' in task.fields ? [SUCCESS, FAILURE] : [SUCCESS];
    const arms = statuses.map((status) => ({ parts: [assign(statusOf(name), status)] }));
    return [...parts, ...(name ? [{ kind: 'branch', arms } as const] : []), ...success];
  }
  const copy: Part[] = name ? [{ kind: 'assignment', name: statusOf(name), copies: STATUS }] : [];
  return [...parts, ...copy, onStatus(success, isTolerated ? [assign(STATUS, SUCCESS)] : failing(position))];
}
