/** A control-plane node needs a check of etcd and the API server too. A name that suggests one can only leave a property undecided. */
import { memoize } from '../../../model/memoize.js';
import { everyPart, type NodeEffect, type NodeRef, type Part, type Procedure } from '../../../model/procedure.js';
import { roleInHostName } from '../host-roles.js';

const RESTARTS_MEMBER: ReadonlySet<NodeEffect> = new Set(['reboot', 'boot', 'restart-service']);

const mayBeServer = (node: NodeRef): boolean => /^(?:control-plane|etcd)$/.test(roleInHostName(node) ?? '');

export function withServerChecks(procedure: Procedure): Procedure {
  const loops = everyPart(procedure.parts).filter((part) => part.kind === 'each');
  const items = new Set(loops.flatMap(({ members = [], nodes }) => (members.some(mayBeServer) ? nodes : [])));

  function marked(part: Part): Part {
    if (part.kind === 'branch') return { ...part, arms: part.arms.map((arm) => ({ ...arm, parts: markedAll(arm.parts) })) };
    if ('body' in part) return { ...part, body: markedAll(part.body) };
    if (part.kind !== 'step' || !RESTARTS_MEMBER.has(part.effect) || part.node === undefined) return part;
    return items.has(part.node) || mayBeServer(part.node) ? { alsoNeeds: 'checked-before-next', ...part } : part;
  }

  /** Several values may share an arm. */
  const markedAll = memoize((parts: readonly Part[]): readonly Part[] => parts.map(marked));
  return { ...procedure, parts: markedAll(procedure.parts) };
}
