/** What a script sees of the cluster, and the record of what it has looked at. */
import type { ClusterView, Condition, ObservedPods } from '../cluster/view.js';
import { spender, type State } from './state.js';

export interface Observation extends Partial<ObservedPods> {
  readonly condition: Condition | 'objects' | 'jobs';
  readonly node: string | undefined;
}

export function observe(state: State, condition: Observation['condition'], node?: string, pods?: ObservedPods): boolean {
  const observation = { condition, node, ...pods };
  state.observations.push(observation);
  return !(state.fails ?? state.failure?.unmet)?.(observation);
}

export const viewOf = (state: State): ClusterView => ({
  inventory: state.session.context.inventory,
  changes: state.changes,
  observe: (condition, node, pods) => observe(state, condition, node, pods),
  spend: spender(state),
  mentions: (text) => state.script.text.includes(text),
  missLabel: (key) => state.fails ?? state.session.absentLabels.add(key),
});
