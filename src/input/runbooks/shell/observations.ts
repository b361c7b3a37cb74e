/** What a script sees of the cluster, and the record of what it has looked at. */
import type { ClusterView, Condition, ObservedPods } from '../cluster/view.js';
import { spender, type State } from './state.js';

export interface Observation extends Partial<ObservedPods> {
  readonly condition: Condition | 'objects' | 'jobs' | 'api';
  readonly node: string | undefined;
  /** It concerns only whether the server or kubelet answers, and not what it reports. */
  readonly isOfAnswer?: true;
}

const holds = (state: State, observation: Observation): boolean => !(state.fails ?? state.failure?.unmet)?.(observation);

function record(state: State, observation: Observation): boolean {
  state.observations.push(observation);
  return holds(state, observation);
}

export const observe = (state: State, condition: Observation['condition'], node?: string, pods?: ObservedPods): boolean =>
  record(state, { condition, node, ...pods });

export const viewOf = (state: State): ClusterView => ({
  inventory: state.session.context.inventory,
  changes: state.changes,
  observe: (condition, node, pods) => observe(state, condition, node, pods),
  answers: (condition, node) => record(state, { condition, node, isOfAnswer: true }),
  reachesApi: () => holds(state, { condition: 'api', node: undefined }),
  isPolled: (state.fails ?? state.failure?.unmet) !== undefined,
  spend: spender(state),
  mentions: (text) => state.script.text.includes(text),
  missLabel: (key) => state.fails ?? state.session.absentLabels.add(key),
});
