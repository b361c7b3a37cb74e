/** Reads lists of tasks with all their paths: blocks, includes, roles and handlers. */
import { assign, everyPart, type Part, STATUS, SUCCESS } from '../../../../model/procedure.js';
import { hasUnknown } from '../../../../source/shell.js';
import { leavesCordon } from '../../paths/undo-words.js';
import type { FileSpan } from '../../runbook.js';
import { callOf } from '../action.js';
import { child, children, type Located, spanOf } from '../documents.js';
import { isModelled } from '../galaxy/galaxy.js';
import { handlersOf } from '../handlers.js';
import { matchesTags } from '../iterations.js';
import { isYes, type Mapping, mappingOf, namesOf, textOf } from '../jinja/values.js';
import { DISRUPTIVE } from '../modules/modules.js';
import { loadRole, type Role } from '../roles.js';
import { findFiles } from '../search.js';
import type { TaskScope } from '../state.js';
import { argumentsOf, enter, IMPORTS, INCLUDES, parseTask, type Task } from '../task.js';
import { withApplicableComment } from '../tasks.js';
import { environmentOf } from '../variables.js';
import { actionParts } from './actions.js';
import { guarded, insteadOf } from './conditions.js';
import { loopParts } from './loops.js';
import { MAY_PROTECT } from './modules.js';
import { block, failing, jump, limitHosts, newLabel, type Position, stepAt } from './reading.js';
import { refOf, withNamedNodes } from './stand-ins.js';
import { SKIPPED_STATUS, statusOf, withRevisions } from './values.js';

const within = (position: Position, scope: TaskScope): Position => ({ ...position, scope });

/** Ansible tests an inherited condition for each task, which only matters if its variables have been assigned since the last test. */
function underConditions(position: Position, at: FileSpan, read: (inner: Position) => Part[], otherwise?: Part[]): Part[] {
  const keyOf = (condition: unknown): string => withRevisions(textOf(condition), position);
  const open = position.scope.conditions.filter((condition) => !position.tested.has(keyOf(condition)));
  const tested = new Set([...position.tested, ...open.map(keyOf)]);
  return guarded(open, position, at, () => read({ ...position, tested }), otherwise);
}

/** Unless the call selects tags, those beside `never` are an option. */
function underTags(position: Position, at: FileSpan, read: () => Part[]): Part[] {
  const { scope } = position;
  if (matchesTags(scope)) return read();
  const { options } = scope.batch.run;
  if (options.all('tags').length + options.all('skip-tags').length > 0) return [];
  const tags = [...new Set(namesOf(scope.tags))].sort().join('_');
  return guarded([`tags_${tags.replaceAll(/\W/g, '_')}`], position, at, read);
}

export const listParts = (list: Located, position: Position): Part[] =>
  children(list, 'tasks').flatMap((node) => nodeParts(node, position));

function nodeParts(node: Located, outer: Position): Part[] {
  if (child(node, 'block').value === undefined)
    return taskParts(withApplicableComment(parseTask(node), outer.scope, [outer.target]), outer);
  const position = within(outer, enter(outer.scope, mappingOf(node.value)));
  // A condition on the item of a loop inside the block cannot be tested here.
  return /\bitem\b/.test(textOf(position.scope.conditions))
    ? blockParts(node, position)
    : underConditions(position, spanOf(node), (inner) => blockParts(node, inner));
}

function blockParts(node: Located, position: Position): Part[] {
  const [rescue, always] = [child(node, 'rescue'), child(node, 'always')];
  if ((rescue.value ?? always.value) == null) return listParts(child(node, 'block'), position);
  const [rescued, done, failed, end] = [newLabel(position), newLabel(position), newLabel(position), newLabel(position)];
  const failingTo = (failure: number): Position => ({ ...position, exits: { ...position.exits, failure } });
  const hasRescue = children(rescue, 'tasks').length > 0;
  const body = listParts(child(node, 'block'), failingTo(hasRescue ? rescued : failed));
  // A block of harmless tasks may be a test whose failure selects the `rescue`.
  const canFail = !hasRescue || everyPart(body).some((part) => part.kind === 'jump' && part.label === rescued);
  const test: Part[] = canFail ? [] : [{ kind: 'branch', arms: [{ parts: [jump(rescued)] }, { parts: [] }] }];
  const recovery = [assign(STATUS, SUCCESS), ...listParts(rescue, failingTo(failed))];
  const attempt = block(done, [block(rescued, [...body, ...test, jump(done)]), ...recovery]);
  const last = listParts(always, position);
  return [block(end, [block(failed, [attempt, ...last, jump(end)]), assign(STATUS, SUCCESS), ...last, ...failing(position)])];
}

function taskParts(task: Task, outer: Position): Part[] {
  const { module, at, directive } = task;
  const position = within(outer, enter(outer.scope, task.fields));
  const argumentsAt = ({ scope, target }: Position): Mapping => argumentsOf(task, scope, environmentOf(scope, target, at));
  position.scope.batch.run.context.spend(at);
  if (IMPORTS.has(module) && !directive) return underConditions(position, at, (inner) => includedParts(task, argumentsAt(inner), inner));

  function iterationParts(inner: Position): Part[] {
    if (module === 'meta') return metaParts(task, inner);
    if (!INCLUDES.has(module) || directive) return actionParts(task, inner);
    const args = argumentsAt(inner);
    const parameters = [...outer.scope.parameters, module === 'include' ? args : {}, mappingOf(task.fields['vars'])];
    const scope = enter({ ...(module === 'include' ? inner : outer).scope, parameters }, mappingOf(mappingOf(task.args)['apply']));
    const parts = includedParts(task, args, within(inner, scope));
    if (isYes(task.fields['run_once'])) limitHosts(parts, 'one-of-batch', inner);
    return parts;
  }
  const name = textOf(task.fields['register']);
  const skipped = name ? [assign(statusOf(name), SKIPPED_STATUS)] : [];
  return underTags(position, at, () => loopParts(task, position, (iteration) => underConditions(iteration, at, iterationParts, skipped)));
}

/** A role that is not in the repository. One that knows of Kubernetes may be a whole procedure. */
export function missingRole(name: string, position: Position, at: FileSpan): Part[] {
  const { scope, target } = position;
  const task = { module: name, args: {}, fields: {}, at };
  const { node } = withNamedNodes(callOf({ task, scope, target, environment: environmentOf(scope, target, at) }), position);
  const ref = node === undefined ? undefined : refOf(position, node);
  if (MAY_PROTECT.test(name) || /k\ds|kube|rke|node|maint/i.test(name) || hasUnknown(name)) return [stepAt('unread', ref, at)];
  return [{ ...stepAt('unknown', ref, at), looksDisruptive: DISRUPTIVE.test(name), leavesCordon: leavesCordon(name, ref !== undefined) }];
}

function includedParts({ module, at }: Task, args: Mapping, position: Position): Part[] {
  const { scope } = position;
  const { run, publicRoles } = scope.batch;
  if (module.endsWith('_role')) {
    const name = textOf(args['name'] ?? args['role']);
    const roles = loadRole(name, scope, at, args);
    if (module === 'import_role' || isYes(args['public'])) for (const { folder } of roles) publicRoles.add(folder);
    return roles.length === 0 ? missingRole(name, position, at) : run.context.nested(at, () => roleParts(roles, position, at));
  }
  const files = findFiles(textOf(args['file'] ?? args['_raw']), 'tasks', scope, at);
  if (files.length === 0) return [stepAt('unread', undefined, at)];
  const arms = files.map((file) => ({ parts: run.context.nested(at, () => listParts(run.documents.read(file)!, position)) }));
  return arms.length === 1 ? arms[0]!.parts : [{ kind: 'branch', arms }];
}

export function roleParts(roles: readonly Role[], position: Position, at: FileSpan): Part[] {
  return roles.flatMap(({ scope, tasks, identity, folder }) => {
    const { completedRoles } = scope.batch;
    if (isModelled(folder)) return stepAt('unread', undefined, at);
    if (identity !== undefined && completedRoles.has(identity)) return [];
    if (identity !== undefined) completedRoles.add(identity);
    const role = newLabel(position);
    const entered = { ...position, scope, exits: { ...position.exits, role } };
    return underConditions(entered, at, (inner) => [
      block(
        role,
        tasks.flatMap((list) => listParts(list, inner)),
      ),
    ]);
  });
}

function metaParts({ args, at, fields }: Task, position: Position): Part[] {
  const { exits, scope } = position;
  const operation = textOf(args);
  if (operation === 'flush_handlers') return scope.batch.run.context.nested(at, () => handlerParts(position, !('when' in fields)));
  const label = { end_host: exits.host, end_batch: exits.host, end_play: exits.play, end_role: exits.role }[operation];
  return label === undefined ? [] : [jump(label)];
}

/** Handlers run in the order of their definition. Those that the same tasks notify run on the same paths. */
export function handlerParts(position: Position, isCertain: boolean): Part[] {
  const { notifiers } = position.play;
  if (notifiers.size === 0) return [];
  const ifSet = (on: string, parts: Part[], otherwise: Part[] = []): Part => ({
    kind: 'branch',
    on,
    arms: [{ value: 'true', parts }, { parts: otherwise }],
  });
  const handlers = handlersOf(position.scope.batch);
  const computed = new Set<string>();
  const parts = handlers.flatMap(({ node, scope, name, topics }, index) => {
    const causes = [...new Set(topics.flatMap((topic) => [...(notifiers.get(topic) ?? [])]))].sort();
    const isReplaced = name !== '' && handlers.slice(index + 1).some((later) => later.name === name);
    const body = causes.length === 0 || isReplaced ? [] : nodeParts(node, within(position, { ...scope, tags: ['always'] }));
    if (body.length === 0) return [];
    const any = `any of ${causes.join()}`;
    const computing = computed.has(any) ? [] : [assign(any, 'false'), ...causes.map((cause) => ifSet(cause, [assign(any, 'true')]))];
    computed.add(any);
    return [...computing, ifSet(any, body, insteadOf(body, position, spanOf(node)))];
  });
  if (isCertain) notifiers.clear();
  return [...parts, ...[...position.play.notifications].map((variable) => assign(variable, 'false'))];
}
