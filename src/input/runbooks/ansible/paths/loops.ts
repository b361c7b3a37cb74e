/** The loop of a task. One over nodes has a single body. */
import { type Each, type Part, stepsIn } from '../../../../model/procedure.js';
import { showUnknown, unknownValue } from '../../../../source/shell.js';
import { placeAt } from '../../problems.js';
import { loopKeyOf, loopTargetsOf } from '../iterations.js';
import { isTemplate } from '../jinja/evaluate.js';
import { containsUnknown, listOf, mappingOf, textOf } from '../jinja/values.js';
import { COMMAND_MODULES, includesTasks, type Task } from '../task.js';
import { selectsOneHost } from './conditions.js';
import { limitHosts, type Position } from './reading.js';
import { HOST, ITEM, standInsIn } from './stand-ins.js';
import { wordsOf } from './values.js';

const LISTS_HOSTS = /\bgroups\b|play_hosts|play_batch|inventory_hostnames/;

const mayTakeNodes = (task: Task): boolean =>
  includesTasks(task) || 'delegate_to' in task.fields || COMMAND_MODULES.has(task.module) || task.module.startsWith('k8s');

/** `read` gives the parts of one iteration. */
export function loopParts(task: Task, position: Position, read: (iteration: Position) => Part[]): Part[] {
  const key = loopKeyOf(task);
  if (key === undefined) return read(position);
  const { scope, target } = position;
  const list = textOf(task.fields[key]);
  const variable = textOf(mappingOf(task.fields['loop_control'])['loop_var'] ?? 'item');
  const withItem = (item: unknown): Position['target'] => ({ ...target, loopVariables: { ...target.loopVariables, [variable]: item } });
  const iterations = loopTargetsOf(task, scope, target).map((one) => ({ ...one, assumptions: [] }));
  // An empty default hides no path.
  const targets = iterations.length === 0 && isTemplate(list) ? [withItem(unknownValue(variable))] : iterations;
  const items = targets.map(({ loopVariables }) => loopVariables[variable]);
  const unrolled = (): Part[] => targets.flatMap((one) => read({ ...position, target: one }));
  const isUnknown = items.length === 1 && containsUnknown(items);
  if (!mayTakeNodes(task) || position.item || (!isUnknown && (items.length < 2 || standInsIn(textOf(items)).length > 0))) return unrolled();

  // With `when: inventory_hostname == item`, the hosts of the play take turns.
  const takesTurns = listOf(task.fields['when']).some((one) => selectsOneHost(one) && wordsOf(textOf(one)).includes(variable));
  const standIn = takesTurns ? HOST : ITEM;
  const node = `\${${variable} in ${showUnknown(list)}}`;
  const nodes = new Map([...position.nodes, [standIn, node]]);
  const body = read({ ...position, target: withItem(standIn), nodes, item: { standIn, variable } });
  const own = stepsIn(body).filter((step) => step.node === node);
  const isOverNodes = LISTS_HOSTS.test(list) || own.some(({ effect }) => effect !== 'unknown' && effect !== 'unread');
  if (!isOverNodes) return unrolled();
  if (takesTurns) limitHosts(body, 'one-of-batch', position);
  const isListed = items.every((item) => typeof item === 'string') && !containsUnknown(items);
  const each: Each = { kind: 'each', nodes: [node], members: isListed ? items : undefined, atOnce: 'one', body, at: placeAt(task.at) };
  return body.length > 0 ? [each] : [];
}
