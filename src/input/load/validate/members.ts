import { hasTrait } from '../../../model/actions.js';
import type { Finding } from '../../../model/finding.js';
import { type Inventory, isControlPlane } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { actionsOf, type ActionStep, everyStep, type Plan } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { didYouMean } from '../../../source/nearest.js';
import { problem } from '../../read/explain/problem.js';
import { addsItsNodes } from '../plan/new-nodes.js';
import { removedTargetError, missingTargetError } from './references.js';

/** Reports etcd or balancer members that do not exist, or no longer do. Such a step would silently do nothing. */
export function checkMemberReferences(plan: Plan, inventory: Inventory): Finding[] {
  const found: Finding[] = [];
  const added = new Set<string>();
  /** The nodes that earlier steps added. A step may enable such a node in a load balancer that does not list it yet. */
  const joined = new Set<string>();
  const removed = new Map<string, ActionStep>();
  for (const step of everyStep(plan.steps)) if (addsItsNodes(step)) for (const name of step.nodes.names) joined.add(name);
  const stepsInEach = new Set(everyStep(plan.steps).flatMap((step) => (step.kind === 'each' ? actionsOf(step.steps) : [])));
  for (const step of actionsOf(plan.steps)) {
    if (step.action === 'add') for (const name of step.nodes?.names ?? []) joined.add(name);
    if (hasTrait(step.action, 'targetsEtcd')) found.push(...etcdMemberProblems(step, inventory, added, removed));
    else if (step.action === 'lb-member' && step.member !== undefined) {
      if (step.operation !== 'enable' || !joined.has(step.member)) found.push(...balancerMemberProblems(step, step.member, inventory));
    } else if (step.action === 'lb-member' && !stepsInEach.has(step))
      found.push(missingTargetError(step, 'a member', '"member" is missing'));
  }
  return found;
}

function etcdMemberProblems(step: ActionStep, inventory: Inventory, added: Set<string>, removed: Map<string, ActionStep>): Finding[] {
  const named = step.member === undefined ? (step.nodes?.names ?? []) : [step.member];
  if (step.operation === 'add') {
    for (const name of named) {
      added.add(name);
      removed.delete(name);
    }
    return [];
  }
  const place = placeOf(step, step.member === undefined ? 'nodes' : 'member');
  const known = etcdNames(inventory);
  const found = named.flatMap((name): Finding[] => {
    const removal = removed.get(name);
    if (removal) {
      const message = identified(`etcd no longer has a member ${name}: ${removal.id} removed it`, 'removed-etcd-member', name, removal.id);
      return [removedTargetError(removal, place, message, 'no such member')];
    }
    const matching = inventory.etcd?.members?.filter((member) => member.name === name) ?? [];
    if (matching.length > 1) {
      const message = identified(
        `${matching.length} etcd members are named ${name}: specify one by its address`,
        'ambiguous-etcd-member',
        matching.length,
        name,
      );
      const places = matching
        .slice(0, 5)
        .map((member) => ({ place: placeOf(member, 'name'), label: `${member.address ?? 'one'} has this name` }));
      return [problem('input/reference', place, message, 'ambiguous', 'error', places)];
    }
    return known === undefined || known.includes(name) || added.has(name) ? [] : [unknownMember('etcd', name, place, known)];
  });
  if (step.operation === 'remove') for (const name of named) removed.set(name, step);
  return found;
}

/** The names that may refer to an etcd member. Undefined if the members are unknown. */
function etcdNames({ etcd, nodes }: Inventory): string[] | undefined {
  if (!etcd) return undefined;
  if (etcd.members) {
    const names = etcd.members.flatMap(({ name, node, host, address }) => [name, node, host, address]).filter((name) => name !== undefined);
    return names.length > 0 ? names : undefined;
  }
  if (etcd.topology === 'external') return undefined;
  const control = nodes.filter(isControlPlane);
  return control.flatMap(({ name, count }) => (count === undefined ? [name] : Array.from({ length: count }, (_, i) => `${name}-${i + 1}`)));
}

function balancerMemberProblems(step: ActionStep, member: string, { loadBalancers }: Inventory): Finding[] {
  const matching = loadBalancers.filter(({ name }) => step.loadBalancer === undefined || name === step.loadBalancer);
  if (matching.length === 0 || matching.some(({ members }) => members === undefined)) return [];
  const known = matching
    .flatMap(({ members }) => members!.flatMap(({ name, node, address }) => [name, node, address]))
    .filter((name) => name !== undefined);
  if (known.includes(member)) return [];
  return [unknownMember(matching.length === 1 ? matching[0]!.name : undefined, member, placeOf(step, 'member'), known)];
}

function unknownMember(owner: string | undefined, name: string, place: Place, known: readonly string[]): Finding {
  const hint = didYouMean(name, [...new Set(known)]);
  const message =
    owner === undefined
      ? identified(`no balancer has a member ${name}${hint}`, 'unknown-member', name, hint)
      : identified(`${owner} has no member ${name}${hint}`, 'unknown-member-of', owner, name, hint);
  return problem('input/reference', place, message, 'no such member');
}
