/** Two states that have only the objects of one test, for calling a single check. */
import { GATE_RESOURCES } from '../../../src/input/collect/health.js';
import { collectedResources } from '../../../src/input/collect/resources.js';
import { proofsOf } from '../../../src/maintenance/gate/proof.js';
import { restartsBetween } from '../../../src/maintenance/gate/restarts.js';
import { clusterStateOf } from '../../../src/maintenance/gate/state.js';
import { setValue } from '../../../src/gitops/desired/values.js';
import { at, type Item, node, pod, workload } from './cluster.js';

export const MINUTE = 60_000;
/** Minutes after the earlier state, in milliseconds since the epoch. */
export const time = (minutes: number) => Date.parse(at(minutes));

/** A copy with other values at these paths. */
export const set = (item: Item, ...fields: object[]): Item =>
  fields.flatMap(Object.entries).reduce((all, [path, value]) => setValue(all, path, value), item);

export const item = (apiVersion: string, kind: string, id: string, ...fields: object[]) => {
  const [name, namespace] = id.split('/').reverse();
  return set({ apiVersion, kind, metadata: { name, namespace } }, ...fields);
};

export const NOT_READY = { 'status.conditions[0].status': 'False' };
export const CORDONED = { 'spec.unschedulable': true };
export const DELETED = { 'metadata.deletionTimestamp': at(9.9) };
export const created = (minutes: number) => ({ 'metadata.creationTimestamp': at(minutes) });
export const started = (minutes: number) => ({ 'status.containerStatuses[0].state.running.startedAt': at(minutes) });
export const waiting = (reason: string) => ({ ...NOT_READY, 'status.containerStatuses': [{ state: { waiting: { reason } } }] });
export const rebooted = (minutes: number) => ({
  'status.nodeInfo.bootID': 'second',
  'status.conditions[0].lastTransitionTime': at(minutes),
});

export const host = (name: string, ...fields: object[]) => set(node(name), ...fields);
/** A pod of the workload shop/web. */
export const replica = (name: string, on: string | undefined, kind = 'StatefulSet', ...fields: object[]) =>
  set(pod(`shop/${name}`, on, `${kind}/web`, { app: 'web' }), ...fields);
/** The workload shop/web without its pods. */
export const controller = (kind: string, desired: number, ready: number, ...fields: object[]) =>
  set(
    workload(kind, 'shop/web', Array(desired).fill('a'))[0],
    { [kind === 'DaemonSet' ? 'status.numberReady' : 'status.readyReplicas']: ready },
    ...fields,
  );

const ALL_LISTED = Object.fromEntries([...collectedResources(), ...GATE_RESOURCES].map(({ name }) => [name, 'empty']));

export const stateOf = (items: Item[], minutes = 10, fields = {}) =>
  clusterStateOf(`${minutes}.json`, { collectedAt: at(minutes), sources: ALL_LISTED, health: {}, items: items.flat(), ...fields });

/** The fields of a snapshot from a version of `collect` that kept no health data. */
export const OLD_SNAPSHOT = { health: undefined, sources: {} };

/** The states are of minute 0 and minute 10. `before` and `now` replace fields of their snapshots. */
export function between(earlier: Item[], later: Item[], options: { next?: string; before?: object; now?: object } = {}) {
  const [before, now] = [stateOf(earlier, 0, options.before), stateOf(later, 10, options.now)];
  return { before, now, next: options.next, returned: proofsOf(before, now, restartsBetween(before, now)) };
}

/** The differences that a check finds between two states, and their outcomes and messages as text. */
export const checking =
  (check) =>
  (...states: Parameters<typeof between>) => {
    const all = check(between(...states));
    return {
      all,
      outcome: all.map(({ outcome }) => outcome).join(),
      text: all.map(({ outcome, message }) => `${outcome}: ${message}`).join('\n'),
    };
  };
