/** Steps that are written for one node, where the document means several. */
import { regex } from '../../model/regex.js';
import { INSTALLER_HOST } from '../../platforms/k3s/platform.js';
import { withoutKubeadmUpgrades } from '../../platforms/kubeadm/markdown.js';
import { restoresNode } from './cycles.js';
import { hasNodePlaceholder } from './placeholders.js';
import { type Instruction, nodesIn, runsOf, type Scope } from './schedule.js';
import type { Session } from './session.js';
import { textOf } from './transcript.js';

export const UPGRADE = regex`(?<![\w-])upgrade(?![\w-])|upgrade-node\b|${INSTALLER_HOST}`;

function widened(session: Session, group: readonly Instruction[], hasOwnSteps: (node: string, scope: Scope) => boolean): Scope | undefined {
  const { scope } = group[0]!;
  if (!scope || scope.original !== undefined || !restoresNode(group)) return undefined;
  const commands = textOf(group).replaceAll(/#.*/g, '');
  const nodes = scope.peers ?? scope.nodes;
  const named = nodesIn(session, group).filter((node) => nodes.includes(node));
  const others = nodes.filter((node) => node !== (named[0] ?? nodes[0]));
  if (others.length === 0 || named.length > 1 || others.some((node) => hasOwnSteps(node, scope))) return undefined;
  // An upgrade of "the control plane" is one of all its nodes. With kubeadm, their steps differ.
  if (scope.peers)
    return named.length === 0 && UPGRADE.test(withoutKubeadmUpgrades(commands)) ? { ...scope, nodes, kind: 'plural' } : undefined;
  const isForAll = scope.kind === 'named' || (scope.kind === 'plural' && UPGRADE.test(commands));
  return named.length === 1 && isForAll ? { ...scope, kind: 'each' } : undefined;
}

/** Steps for one node are for the others of their section too, unless those have steps of their own. */
export function withPeers(session: Session, instructions: readonly Instruction[]): Instruction[] {
  const groups = runsOf(instructions, 'scope');
  const scopes = groups.flatMap(([first]) => first!.scope ?? []);
  const named = new Set([
    ...nodesIn(
      session,
      instructions.filter(({ text }) => /drain|upgrade|reboot|restart|ssh /.test(text)),
    ),
    ...instructions.flatMap(({ host }) => host ?? []),
  ]);
  const hasOwnSteps = (node: string, { nodes: [first], at }: Scope): boolean => {
    session.context.spend(at, scopes.length / 100);
    return named.has(node) || scopes.some(({ nodes }) => nodes.includes(node) && !nodes.includes(first!));
  };
  return groups.flatMap((group) => {
    const scope = widened(session, group, hasOwnSteps);
    return scope ? group.map((one) => ({ ...one, scope })) : group;
  });
}

/** Steps with a placeholder that no heading assigns to nodes are for those that the document lists in order. */
export function withListedNodes(session: Session, instructions: readonly Instruction[], nodes: readonly string[]): Instruction[] {
  return runsOf(instructions, 'scope').flatMap((group) => {
    const first = group.findIndex(({ text }) => hasNodePlaceholder(text));
    const last = group.findLastIndex(({ text }) => hasNodePlaceholder(text));
    const passage = group.slice(first, last + 1);
    if (nodes.length === 0 || first < 0 || group[0]!.scope || !restoresNode(passage) || nodesIn(session, passage).length > 0) return group;
    const scope: Scope = { nodes, kind: 'each', at: passage[0]!.at };
    return group.map((one, index) => (index >= first && index <= last ? { ...one, scope } : one));
  });
}
