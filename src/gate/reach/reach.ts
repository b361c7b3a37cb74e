/** How the maintenance of a node can have reached an object. Each answer is the reason, as a sentence, or undefined if there is none. */
import { conditionReports } from '../../kubernetes/addons/health.js';
import { isRecord, recordOf, valuesAt } from '../../model/values.js';
import { timeOf } from '../../read/kubectl/pod-start.js';
import { type Comparison, type Difference, START_ALLOWANCE } from '../recovery/difference.js';
import { isNamed } from '../recovery/leases.js';
import { groupsOf } from '../recovery/pod-groups.js';
import { type ListedObject } from '../state.js';
import { dependenciesIn } from './dependencies.js';
import { lineageOf, nodeOfPod, objectNamed, podsIn, podStateIn } from './ownership.js';
import type { Subject } from './subject.js';

/** A comparison, and the names of the nodes that the maintenance has touched in it or in an earlier poll. */
export interface Reach {
  readonly comparison: Comparison;
  readonly maintained: ReadonlySet<string>;
}

const textsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : Array.isArray(value) || isRecord(value) ? Object.values(value).flatMap(textsIn) : [];

/** The maintained node that a difference is on, or that its object is named after, is owned by or names. */
export function describedNode({ node }: Difference, { object }: Subject, { maintained }: Reach): string | undefined {
  if (node !== undefined && maintained.has(node)) return node;
  if (!object) return undefined;
  // Of two Nodes, one may have a name that is made from that of the other.
  if (object.kind === 'Node') return maintained.has(object.name) ? object.name : undefined;
  const { name, metadata, spec, status } = object;
  const named = textsIn([recordOf(metadata.labels), metadata.ownerReferences, spec, status]).find((text) => maintained.has(text));
  return named ?? [...maintained].find((one) => isNamed(name, one));
}

const maintainedNodeOf = (pods: readonly ListedObject[], { maintained }: Reach): string | undefined =>
  pods.map(nodeOfPod).find((node) => maintained.has(node));

export function reachedThroughPods({ pods, currentPods }: Subject, reach: Reach): string | undefined {
  const [current, any] = [maintainedNodeOf(currentPods, reach), maintainedNodeOf(pods, reach)];
  return any && `it ${current ? 'has' : 'had'} a pod on ${current ?? any}`;
}

/** The pods of the add-on that reconciles an object, if the add-on is known. */
function controllerPods({ object }: Subject, { before, now }: Comparison): ListedObject[] {
  const image = conditionReports().get(object?.kind ?? '')?.controllerImage;
  return image
    ? [...before.pods, ...now.pods].filter(({ spec }) => valuesAt(spec, 'containers.image').some((one) => image.test(String(one))))
    : [];
}

export function reachedThroughDependencies(subject: Subject, reach: Reach): string | undefined {
  const { comparison, maintained } = reach;
  if (maintained.size === 0) return undefined;
  const controllerNode = maintainedNodeOf(controllerPods(subject, comparison), reach);
  if (controllerNode) return `its controller had a pod on ${controllerNode}`;
  const states = [comparison.before, comparison.now];
  for (const state of states) {
    const needed = dependenciesIn(state, subject.ids);
    if (!needed) return `${state.file} does not show what it relies on`;
    for (const id of needed) {
      if (id.startsWith('Node ') && maintained.has(id.slice('Node '.length))) return `it relies on ${id}`;
      const node = maintainedNodeOf(
        states.flatMap((one) => podsIn(one, id)),
        reach,
      );
      if (node) return `it relies on ${id}, which had a pod on ${node}`;
    }
  }
  return undefined;
}

/** Whether a pod is unhealthy and has replaced one that neither state shows: it is much younger than its controller, which is new too. */
function replacesUnseenPod({ id, metadata }: ListedObject, comparison: Comparison): boolean {
  const controller = objectNamed(lineageOf(id, comparison)[1] ?? '', comparison);
  const [created, controllerCreated] = [timeOf(metadata.creationTimestamp), timeOf(controller?.metadata.creationTimestamp)];
  const isNew = controllerCreated > comparison.before.time;
  return isNew && created - controllerCreated > START_ALLOWANCE && podStateIn(comparison.now, id)?.problem !== undefined;
}

/** What keeps the states from showing that no drain has evicted a pod of the object. */
export function doubtAboutEviction({ object, currentPods }: Subject, { comparison, maintained }: Reach): string | undefined {
  if (maintained.size === 0) return undefined;
  const hasLostPods = object?.kind === 'Job.batch' && currentPods.length === 0;
  return hasLostPods || currentPods.some((pod) => replacesUnseenPod(pod, comparison)) ? 'a drain may have evicted its pod' : undefined;
}

/** What keeps the states from showing that an object which its owner has not changed is out of reach. */
export function doubtAboutReach({ check }: Difference, subject: Subject, { comparison, maintained }: Reach): string | undefined {
  if (maintained.size === 0) return undefined;
  const { now } = comparison;
  const { ids, pods, currentPods } = subject;
  const isUnhealthy = ({ id, status }: ListedObject): boolean => status.phase === 'Failed' || podStateIn(now, id)?.problem !== undefined;
  // A status that the object's own pods do not explain may show a fault of its controller.
  const isUnexplained = pods.length === 0 || ((check === 'condition' || check === 'addon') && !currentPods.some(isUnhealthy));
  if (isUnexplained && controllerPods(subject, comparison).length === 0) return 'it is unknown where its controller runs';
  const isUnscheduled = (pod: ListedObject): boolean => nodeOfPod(pod) === '' && podStateIn(now, pod.id) !== undefined;
  if (currentPods.some(isUnscheduled)) return 'the maintenance may have taken the room for its pod';
  const lacksPods = (id: string): boolean => {
    const group = groupsOf(now).get(id);
    return (group?.desired ?? 0) > (group?.pods.length ?? 0);
  };
  return ids.some(lacksPods) ? 'it is unknown why its pods are not created' : undefined;
}
