import { refersToWorkload } from '../../../model/workload-ref.js';
import type { Inventory, Pod, Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { coversName } from '../facts/targets.js';
import { relation } from '../relation.js';
import { groupOfWorkload } from '../facts/pod-groups.js';
import { likelyPods } from '../facts/pods.js';

export interface Difference {
  readonly field: 'image' | 'revision';
  readonly running: string;
  readonly template: string;
}

const repositoryOf = (image: string): string => image.replace(/@.*/, '').replace(/:[^:/]*$/, '');

/**
 * Whether a pod comes back as it was.
 * How the replacement of a pod would differ from it. A Deployment's pods are replaced by their own ReplicaSet, and a StatefulSet keeps
 * the revision of the pods below its partition. Images are compared within a repository, because admission can add and redirect them.
 */
export function differenceAfterRestart({ kind, images = [], revision, partition = 0 }: Workload, pod: Pod): Difference | undefined {
  if (kind !== 'StatefulSet' && kind !== 'DaemonSet') return undefined;
  if (kind === 'StatefulSet' && Number(/\d+$/.exec(pod.name)?.[0]) < partition) return undefined;
  const current = pod.labels?.['controller-revision-hash'];
  if (revision !== undefined && current === revision) return undefined;
  for (const template of images) {
    const running = pod.images?.filter((image) => repositoryOf(image) === repositoryOf(template)) ?? [];
    if (running.length > 0 && !running.some((image) => image === template || image.startsWith(`${template}@`)))
      return { field: 'image', running: running[0]!, template };
  }
  return revision !== undefined && current !== undefined ? { field: 'revision', running: current, template: revision } : undefined;
}

const outdatedOf = memoize((workloads: readonly Workload[]) =>
  workloads.flatMap((workload) => {
    const pods = workload.pods?.filter((pod) => differenceAfterRestart(workload, pod)) ?? [];
    return pods.length > 0 ? [{ workload, pods }] : [];
  }),
);

/** A drain leaves the pods of a DaemonSet. A step that names a pod is left out, because that is how an OnDelete update is rolled out. */
function recreates(execution: TimelineStep, inventory: Inventory, { kind }: Workload, { node }: Pod): boolean {
  const { action } = execution;
  const deletesPod = action === 'replace' || (kind !== 'DaemonSet' && (action === 'drain' || action === 'remove'));
  return deletesPod && node !== undefined && coversName(execution, inventory)(node);
}

const updates = ({ step }: TimelineStep, workload: Workload): boolean =>
  workload.strategy?.type !== 'OnDelete' && step.workload !== undefined && refersToWorkload(step.workload, workload);

export const recreation = relation({
  name: 'recreation',
  what: 'A StatefulSet or DaemonSet with a pod that differs from its template, at the first step that recreates such a pod as a side effect.',
  example: '!recreation.tried',
  fields: {
    step: { type: 'string', what: "the step's id" },
    name: { type: 'string', what: 'the workload as namespace/name' },
    pod: { type: 'string', what: 'the name of the pod' },
    field: { type: 'string', what: 'what differs', words: ['image', 'revision'] },
    running: { type: 'string', what: 'the value in the pod' },
    template: { type: 'string', what: 'the value in the template' },
    tried: { type: 'bool', what: 'whether a Ready pod already runs the template' },
  },
  rows(world) {
    const { inventory, timeline } = world.whole ?? world;
    return outdatedOf(inventory.workloads).flatMap(({ workload, pods }) => {
      const isReplaced = (pod: Pod, execution: TimelineStep): boolean =>
        likelyPods(world, groupOfWorkload(inventory, workload), execution).some(({ listed, isNew }) => isNew && listed === pod);
      const podAt = (execution: TimelineStep) =>
        pods.find((pod) => recreates(execution, inventory, workload, pod) && !isReplaced(pod, execution));
      const execution = timeline.steps.find((one) => updates(one, workload) || podAt(one));
      const pod = execution && podAt(execution);
      if (!pod || !world.timeline.steps.includes(execution)) return [];
      const difference = differenceAfterRestart(workload, pod)!;
      const runsTemplate = (one: Pod): boolean => one.ready !== false && !differenceAfterRestart({ ...workload, partition: 0 }, one);
      const name = qualifiedName(workload);
      return {
        values: { step: execution.id, name, pod: pod.name, ...difference, tried: workload.pods!.some(runsTemplate) },
        place: placeOf(execution.step, 'action'),
        places: {
          running: placeOf(pod, difference.field === 'image' ? 'images' : 'labels'),
          template: placeOf(workload, difference.field === 'image' ? 'images' : 'revision'),
        },
        of: name,
        steps: [execution.id],
      };
    });
  },
});
