/** The second reference of a returned node: what the other nodes of its pool have in common. */
import { memoize } from '../../../../model/memoize.js';
import { poolNameOf } from '../../../../kubernetes/platforms/rollouts.js';
import { recordOf } from '../../../../model/values.js';
import { timeOf } from '../../../../input/read/kubectl/pod-start.js';
import type { NodeState } from '../../node-state.js';
import { type ClusterState } from '../../state.js';
import { type Comparison, START_ALLOWANCE } from '../difference.js';
import { addressTypesOf } from './addresses.js';
import { type Description, descriptionsIn, hasNodeDetails } from './descriptions.js';
import { type Fact, factsOf } from './facts.js';

/** What every peer has at one path. */
export interface Usual extends Fact {
  readonly hasSameValue: boolean;
  /** On every peer, the value is an address of that peer. */
  readonly isOwnAddress: boolean;
}

export interface Peers {
  /** The objects that every peer has of its own, by role, each with an example. */
  readonly objects: ReadonlyMap<string, Description>;
  /** By path. Without those that have changed on an untouched peer, which the maintenance does not explain. */
  readonly usualIn: (role: string) => ReadonlyMap<string, Usual>;
}

/** One node shows no rule. The project's own threshold. */
const MIN_PEERS = 2;

/** Whether a node was rebooted, replaced or added, or got another kubelet or runtime. */
export function isTouched({ name, status }: NodeState, { before, returned }: Comparison): boolean {
  const [had, has] = [before.nodes.get(name)?.status, status].map((one) => recordOf(one?.nodeInfo));
  return returned.has(name) || ['kubeletVersion', 'containerRuntimeVersion'].some((field) => had![field] && had![field] !== has![field]);
}

/** Whether a node joined in the last two minutes, and not in place of another. It may still be setting itself up. */
export const isJustAdded = ({ name, metadata }: NodeState, { before, now }: Comparison): boolean =>
  !before.nodes.has(name) &&
  now.time - timeOf(metadata.creationTimestamp) < START_ALLOWANCE &&
  [...before.nodes.keys()].every((other) => now.nodes.get(other)?.isLeaving === false);

const MACHINE_LABELS = ['node.kubernetes.io/instance-type', 'kubernetes.io/os', 'kubernetes.io/arch'];
const groupKeyOf = (node: NodeState): string => [node.isServer, poolNameOf(node), ...MACHINE_LABELS.map((key) => node.labels[key])].join();

function factsAt(state: ClusterState, node: string, role: string): ReadonlyMap<string, Fact> | undefined {
  const description = descriptionsIn(state).get(node)?.get(role);
  return description && factsOf(description.object.content);
}

/** The peers are taken from the earlier state, so that the last node has some too. If that lacks the details, they are the untouched nodes. */
function peersIn(key: string, comparison: Comparison): Peers {
  const { before, now } = comparison;
  const membersIn = (state: ClusterState): NodeState[] => (readyGroupsIn(state).get(key) ?? []).filter(({ isLeaving }) => !isLeaving);
  const untouched = membersIn(now).filter((node) => !isTouched(node, comparison));
  const [state, members] = hasNodeDetails(before) ? [before, membersIn(before)] : [now, untouched];
  const described = members.length < MIN_PEERS ? [] : members.map(({ name }) => descriptionsIn(state).get(name)!);
  const isKept = (role: string): boolean => untouched.every(({ name }) => descriptionsIn(now).get(name)!.has(role));
  const objects = new Map(
    [...(described[0] ?? [])].filter(([role, { isOwn }]) => isOwn && described.every((all) => all.has(role)) && isKept(role)),
  );

  function findUsual(role: string): Map<string, Usual> {
    const all = objects.has(role) ? members.map(({ name }) => factsAt(state, name, role)!) : [];
    const isSteady = ({ path }: Fact): boolean =>
      untouched.every(({ name }) => factsAt(state, name, role)?.get(path)?.value === factsAt(now, name, role)?.get(path)?.value);
    const common = [...(all[0]?.values() ?? [])].filter((fact) => all.every((facts) => facts.has(fact.path)) && isSteady(fact));
    return new Map(
      common.map((fact) => {
        const values = all.map((facts) => facts.get(fact.path)!.value);
        const isOwnAddress = values.every((value, index) => addressTypesOf(value, members[index]!).length > 0);
        return [fact.path, { ...fact, hasSameValue: values.every((value) => value === fact.value), isOwnAddress }];
      }),
    );
  }
  const usual = new Map<string, Map<string, Usual>>();
  return { objects, usualIn: (role) => usual.getOrInsertComputed(role, () => findUsual(role)) };
}

const readyGroupsIn = memoize(({ nodes }: ClusterState) =>
  Map.groupBy(
    [...nodes.values()].filter(({ isReady }) => isReady),
    groupKeyOf,
  ),
);
const knownPeers = memoize((_: Comparison) => new Map<string, Peers>());

/** The peers of a node have its role, pool, instance type, operating system and architecture. */
export function peersOf(node: NodeState, comparison: Comparison): Peers {
  const key = groupKeyOf(node);
  return knownPeers(comparison).getOrInsertComputed(key, () => peersIn(key, comparison));
}
