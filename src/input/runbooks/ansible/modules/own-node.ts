/** Playbooks often look up the node name of their host at run time, and then drain that node. */
import { findNode, isControlPlane } from '../../../../model/inventory.js';
import { lazyRegex, lazyRegexWith } from '../../../../model/regex.js';
import { nodeApiClients } from '../../../../kubernetes/platforms/names.js';
import { unknownNames } from '../../../../source/shell.js';
import { containsUnknown, isYes, textOf } from '../jinja/values.js';
import { type HostState, report } from '../state.js';
import type { Task } from '../task.js';
import { nodeOf } from '../variables.js';
import { adviceFor, type Call } from './call.js';

const nodeOperandPattern = lazyRegexWith(
  'g',
)`(\b(?:(?:drain|cordon|uncordon)(?: +--[\w-]+(?:=\S+)?){0,9} +|nodes?[ /=]|${nodeApiClients} [^\n]{0,200} -n +|${nodeApiClients} -n +)['"]?)(\uFDD0\w+\uFDD1)(?=['"]?(?:[\s;]|$))`;

const namesNodesPattern = lazyRegex`\b(?:kubectl|oc|${nodeApiClients})\b`;
const ABOUT_HOST = /hostname|uname -n|ansible_(?:host|nodename|fqdn)\b|ipv4|ansible_ec2/;

/** Whether a task uses the name or address of its host, or a variable that derives from them. */
export function identifiesHost({ args }: Task, { identities }: HostState): boolean {
  const text = textOf(args);
  return ABOUT_HOST.test(text) || (text.match(/\w+/g) ?? []).some((name) => identities.has(name));
}

/** The unknown values that stand for nodes in a command. */
export const unknownNodesIn = (text: string): string[] =>
  namesNodesPattern().test(text) ? [...text.matchAll(nodeOperandPattern())].map((match) => match[2]!) : [];

/** Replaces an unknown node name in a command by the node of the play's host, where the task suggests that. */
export function withOwnNode(call: Call, text: string): string {
  const { run, scope, target, task, at } = call;
  if (!containsUnknown(text) || !namesNodesPattern().test(text)) return text;
  const name = nodeOf(scope.batch, target.host);
  const node = run.context.inventory && findNode(run.context.inventory, name);
  if (!node || isYes(scope.keywords['run_once']) || containsUnknown(Object.values(target.loopVariables))) return text;
  const isPerNode = (call.host !== target.host || call.node === undefined) && (scope.batch.playHosts.length > 1 || !isControlPlane(node));
  return text.replaceAll(nodeOperandPattern(), (whole, before: string, operand: string) => {
    const isOwn = unknownNames(operand)[0]!.startsWith('ansible_') || identifiesHost(task, run.host(target.host));
    if (!isOwn && !isPerNode) return whole;
    report(run, isOwn ? 'info' : 'warning', at, "assuming that the unknown node name is that of the play's host", adviceFor(operand));
    return before + name;
  });
}
