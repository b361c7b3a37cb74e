/** Modules and polling loops need the name of a node of a cluster, so each expression for a node gets a stand-in. */
import type { NodeRef } from '../../../../model/procedure.js';
import { hasUnknown, showUnknown, unknownNames, unknownValue } from '../../../../source/shell.js';
import { STAND_IN, STAND_IN_CLUSTER } from '../../paths/stand-in.js';
import { isYes, type Mapping, OpenMapping, textOf } from '../jinja/values.js';
import type { Call } from '../modules/call.js';
import { identifiesHost, unknownNodesIn } from '../modules/own-node.js';
import type { Project } from '../project.js';
import { type Batch, targetOf } from '../state.js';
import { emptyScope, environmentOf } from '../variables.js';
import type { FileSpan } from '../../runbook.js';
import type { Position, Reading } from './reading.js';

/** The project's own limit. A further expression stays unknown, and its tasks unread. */
const STAND_INS = Array.from({ length: 6 }, (_, index) => `${STAND_IN}-${index}`);
const CLUSTER = { ...STAND_IN_CLUSTER, nodes: STAND_INS.map((name) => ({ name, at: STAND_IN_CLUSTER.at })) };

/** The current host of every play, and the current item of every loop over nodes. */
export const [HOST, ITEM, ...OTHERS] = STAND_INS as [string, string, ...string[]];

export const withStandIns = (project: Project): Project => ({ ...project, context: { ...project.context, inventory: CLUSTER } });

export const standInsIn = (text: string): string[] => STAND_INS.filter((name) => text.includes(name));

export function standInFor({ expressions }: Reading, expression: string): string {
  if (!expressions.includes(expression)) expressions.push(expression);
  return OTHERS[expressions.indexOf(expression)] ?? expression;
}

/** A name that is made from that of a node, such as the name of its BMC, stands for that node. */
export function refOf({ nodes, reading }: Pick<Position, 'nodes' | 'reading'>, name: string): NodeRef {
  const [standIn = name] = standInsIn(name);
  return nodes.get(standIn) ?? showUnknown(reading.expressions[OTHERS.indexOf(standIn)] ?? name);
}

/** The stand-in for an unknown value that a task takes as the name of a node. */
function nodeFor(unknown: string, { task, target, host, scope, run }: Call, { reading, play, item }: Position): string {
  if (reading.expressions.includes(unknown)) return standInFor(reading, unknown);
  if (item) return item.standIn;
  const isFromHost = unknownNames(unknown).some((name) => reading.sources.get(name) === 'host');
  const isPerHost = play.hasSerial || isFromHost || host !== target.host || identifiesHost(task, run.host(target.host));
  return target.host === HOST && isPerHost && !isYes(scope.keywords['run_once']) ? HOST : standInFor(reading, unknown);
}

/** The same call, on a host and with operands that have names. */
export function withNamedNodes(call: Call, position: Position): Call {
  const { reading, item } = position;
  function withNodes(command: string): string {
    const unknown = [...unknownNodesIn(command), ...reading.expressions];
    return unknown.reduce((text, one) => text.replaceAll(one, () => nodeFor(one, call, position)), command);
  }
  if (call.node === undefined || !hasUnknown(call.node)) return { ...call, withNodes };
  const isItem = item !== undefined && textOf(call.scope.keywords['delegate_to']).split(/\W+/).includes(item.variable);
  const node = isItem ? item.standIn : standInFor(reading, call.node);
  return { ...call, withNodes, node, host: node };
}

const HOST_LISTS = ['ansible_play_hosts', 'ansible_play_hosts_all', 'ansible_play_batch', 'play_hosts', 'group_names'];

/** Replaces the variables that would show the stand-ins, or the members that groups have by their names. */
export function inventoryVariables(batch: Batch, at: FileSpan): Mapping {
  const { inventory } = batch.run;
  const isListed = (group: string): boolean => !inventory.isDerived && inventory.groups.has(group);
  const variableOf = (host: string, name: string): unknown => environmentOf(emptyScope(batch), targetOf(host), at).variable(name);
  const ofHost = (host: string): unknown => new OpenMapping('hostvars', (name) => variableOf(host, name));
  return {
    ...Object.fromEntries(HOST_LISTS.map((name) => [name, unknownValue(name)])),
    groups: new OpenMapping('groups', (group) => (isListed(group) ? inventory.membersOf(group) : unknownValue(`groups_${group}`))),
    hostvars: new OpenMapping('hostvars', ofHost),
  };
}
