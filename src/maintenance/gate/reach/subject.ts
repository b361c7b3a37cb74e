/** What a difference is about: an object, and the workloads and pods behind it. */
import { conditionReports } from '../../../kubernetes/addons/health.js';
import { stringOf, textAt } from '../../../model/values.js';
import { HEALTH } from '../recovery/conditions.js';
import type { Comparison, Difference } from '../recovery/difference.js';
import { selectedPods } from '../recovery/endpoints.js';
import { isNamed, LEASE } from '../recovery/leases.js';
import { type ClusterState, idOf, type ListedObject } from '../state.js';
import { lineageOf, objectNamed, podsIn } from './ownership.js';

export interface Subject {
  readonly id: string;
  /** Undefined if neither state has it. */
  readonly object: ListedObject | undefined;
  readonly namespace: string | undefined;
  /** The ids of the object, of what it stands for, and of their owners. */
  readonly ids: readonly string[];
  /** The pods of those in the current state, and in both states. */
  readonly currentPods: readonly ListedObject[];
  readonly pods: readonly ListedObject[];
  /** The ids of the topmost owners of its pods, or its own topmost owner if it has no pods. */
  readonly workloads: readonly string[];
}

/** The ids of the objects whose health an object reports without owning them. */
function representedBy(object: ListedObject | undefined, aspect: string, state: ClusterState): string[] {
  const version = object && state.find(object);
  if (!version) return [];
  const { kind, namespace, spec } = version;
  if (kind === 'Service') return selectedPods(version, state).map(({ id }) => id);
  if (kind === LEASE) return state.pods.filter(({ name }) => isNamed(stringOf(spec.holderIdentity), name)).map(({ id }) => id);
  const podsOf = (name: string | undefined): string[] => state.pods.filter((pod) => pod.namespace === name).map(({ id }) => id);
  if (kind === 'ResourceQuota') return podsOf(namespace);
  if (aspect.startsWith(HEALTH)) return podsOf(conditionReports().get(kind)?.health?.unhealthyState(object.content)?.namespace);
  const target = textAt(spec, 'scaleTargetRef.name');
  return target === undefined ? [] : [idOf(textAt(spec, 'scaleTargetRef.kind'), namespace, target)];
}

export function subjectOf({ check, aspect, object: name, related = [] }: Difference, comparison: Comparison): Subject {
  const { before, now } = comparison;
  // The name of an add-on may precede the id of its object.
  const id = check === 'addon' ? name.split(' ').slice(-2).join(' ') : name;
  const object = objectNamed(id, comparison);
  const members = [
    id,
    ...related.filter((one) => one.startsWith('Pod ')),
    ...[before, now].flatMap((one) => representedBy(object, aspect, one)),
  ];
  const ids = [...new Set(members.flatMap((member) => lineageOf(member, comparison)))];
  // Each run of a CronJob is a workload of its own.
  const owners = ids.filter((one) => one === id || !one.startsWith('CronJob '));
  const podsOf = (state: ClusterState): ListedObject[] => [...new Set(owners.flatMap((one) => podsIn(state, one)))];
  const currentPods = podsOf(now);
  const pods = [...currentPods, ...podsOf(before)];
  const workloads = [...new Set((pods.length > 0 ? pods.map((pod) => pod.id) : [id]).map((one) => lineageOf(one, comparison).at(-1)!))];
  return { id, object, namespace: / ([^ /]+)\/[^ ]+$/.exec(id)?.[1], ids, currentPods, pods, workloads };
}
