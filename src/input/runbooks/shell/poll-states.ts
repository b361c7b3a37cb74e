/** The states through which something goes before it is healthy, each as the observations that fail in it. */
import { hasStaleStatus } from '../cluster/view.js';
import type { Observation } from './observations.js';
import type { State } from './state.js';

export type Failures = NonNullable<State['fails']>;

/** The condition does not hold for these nodes, and nothing answers for it. */
export const failing =
  (condition: Observation['condition'], nodes?: ReadonlySet<string | undefined>): Failures =>
  (observation) =>
    observation.condition === condition && (nodes?.has(observation.node) ?? true);

/** The same conditions do not hold, but their servers answer and report that. */
export const whileAnswering =
  (fails: Failures): Failures =>
  (observation) =>
    !observation.isOfAnswer && fails(observation);

/** Also the hosts and API servers are down that a reboot may have stopped together with what `fails`. */
function whileHostsDown({ changes }: State, fails: Failures, failed: readonly Observation[]): Failures {
  const watched = new Set(failed.map(({ node }) => node));
  const watchesEtcd = failed.some(({ condition }) => condition === 'etcd-healthy');
  const mayBeDown = (node: string): boolean =>
    hasStaleStatus(changes, node) || (changes.get(node)?.reboots !== undefined && (watchesEtcd || watched.has(node)));
  return (observation) => {
    const { condition, node } = observation;
    const needsHost = condition === 'host-up' || condition === 'apiserver-ready';
    return fails(observation) || (needsHost && node !== undefined && mayBeDown(node));
  };
}

/** The other states in which the same conditions fail, as far as a loop that has made these observations can tell them apart. */
export function furtherStates(state: State, fails: Failures, seen: readonly Observation[]): Failures[] {
  const states = [whileHostsDown(state, fails, seen.filter(fails)), whileAnswering(fails)];
  return states.filter((other) => seen.some((observation) => other(observation) !== fails(observation)));
}
