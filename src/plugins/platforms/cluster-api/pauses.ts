/** `spec.paused` of a Cluster stops the controllers for all its objects, and an annotation does so for one object (ClusterSpec, IsPaused). */
import type { Lock } from '../../../kubernetes/work-controllers.js';
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName, type Resource, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { scalarAt, valueAt } from '../../../model/values.js';

const PAUSED = 'spec.paused';
const ANNOTATION = 'metadata.annotations[cluster.x-k8s.io/paused]';

const kindOf = (group: string, kind: string): ResourceRequest => ({ group, kind, paths: [PAUSED, ANNOTATION] });
const CLUSTERS = kindOf('cluster.x-k8s.io', 'Cluster');
const DEPLOYMENTS = kindOf('cluster.x-k8s.io', 'MachineDeployment');
const CONTROL_PLANES = kindOf('controlplane.cluster.x-k8s.io', 'KubeadmControlPlane');

export const PAUSABLE_KINDS: readonly ResourceRequest[] = [CLUSTERS, DEPLOYMENTS, CONTROL_PLANES];

const isPaused = ({ content }: Resource): boolean => scalarAt(content, PAUSED) === 'true' || valueAt(content, ANNOTATION) !== undefined;

/** A rollout does not say which object it belongs to, so it is held only if all objects of a kind are paused. */
export function pauseOf(inventory: Inventory, nodes: readonly string[]): Lock | undefined {
  const entries = nodes.flatMap((name) => findNode(inventory, name) ?? []);
  const owners = entries.map((node) => (isControlPlane(node) ? CONTROL_PLANES : DEPLOYMENTS));
  for (const kind of new Set([CLUSTERS, ...owners])) {
    const objects = resourcesOf(inventory, kind);
    const [first] = objects;
    if (first && objects.every(isPaused)) return { text: `${kind.kind} ${qualifiedName(first)} is paused`, place: placeOf(first) };
  }
  return undefined;
}
