import type { PodStart } from '../../../kubernetes/start-times.js';
import { fieldOf, type Json, recordOf, recordsOf, stringOf } from '../../../model/values.js';
import { type FieldMap, whole } from '../../../kubernetes/kept-fields.js';

export const CONTAINER_START: FieldMap = { restartCount: true, state: { running: whole('startedAt') }, lastState: { terminated: {} } };

export const timeOf = (value: unknown): number => Date.parse(stringOf(value));

/** When a condition last became true. NaN if it is not true, or has no time. */
export const trueSince = (status: unknown, type: string): number =>
  timeOf(recordsOf(fieldOf(status, 'conditions')).find((one) => one.type === type && one.status === 'True')?.lastTransitionTime);

const hasRestarted = ({ restartCount, lastState }: Json): boolean => restartCount !== 0 || fieldOf(lastState, 'terminated') != null;

/** Undefined unless the pod is Ready and its status shows that no container has restarted. */
export function podStartOf({ spec, status }: Json): PodStart | undefined {
  const containers = recordsOf(fieldOf(status, 'containerStatuses'));
  if (containers.length === 0 || [...containers, ...recordsOf(fieldOf(status, 'initContainerStatuses'))].some(hasRestarted))
    return undefined;
  const [scheduled, ready] = [trueSince(status, 'PodScheduled'), trueSince(status, 'Ready')];
  const started = Math.max(...containers.map(({ state }) => timeOf(fieldOf(fieldOf(state, 'running'), 'startedAt'))));
  if (Number.isNaN(scheduled + started + ready)) return undefined;
  const { containers: declared, initContainers, readinessGates } = recordOf(spec);
  const isProbed =
    recordsOf(readinessGates).length > 0 ||
    [...recordsOf(declared), ...recordsOf(initContainers)].some(({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe);
  return { scheduled, started, ready, isProbed };
}
