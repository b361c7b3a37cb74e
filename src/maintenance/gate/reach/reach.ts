/** How the maintenance of a node can have reached an object. An answer explains a fault, and the lack of one excuses nothing. */
import { isRecord, recordOf } from '../../../model/values.js';
import type { Comparison, Difference } from '../recovery/difference.js';
import { isNamed } from '../recovery/leases.js';
import type { ListedObject } from '../state.js';
import { dependenciesIn } from './dependencies.js';
import { nodeOfPod, podsIn } from './ownership.js';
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

export function reachedThroughDependencies(subject: Subject, reach: Reach): string | undefined {
  const { comparison, maintained } = reach;
  if (maintained.size === 0) return undefined;
  const states = [comparison.before, comparison.now];
  for (const state of states) {
    for (const id of dependenciesIn(state, subject.ids)) {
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
