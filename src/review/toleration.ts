/** Turns the harms of a drain into entries of `tolerate`, as a diff to confirm. */
import { describeIntolerable, suggestTolerations } from '../advice/tolerations.js';
import type { NodeResult } from '../model/maintenance.js';
import { formatDowntime } from '../model/toleration.js';
import { appendToConfig } from '../repair/suppress.js';
import { describeHarm } from '../report/maintenance/harms.js';
import { thoroughAnswer } from './drains.js';
import { type Next, opened, type State, withNotice } from './state.js';

/** The schema refuses white space in `workloads`, and `*` would also match other workloads. */
const LITERAL_WORKLOAD = /^[^\s/*]+\/[^\s/*]+$/;

/** Why no toleration can be written that makes this drain safe. Undefined if one can. */
export function describeRefusal({ name, result, harms }: NodeResult): string | undefined {
  if (result === 'safe') return `${name} can be drained: there is nothing to tolerate`;
  const intolerable = harms.find((harm) => describeIntolerable([harm]) !== undefined);
  if (intolerable) return `no toleration makes ${name} safe: ${intolerable.message}; ${describeIntolerable([intolerable])}`;
  const odd = suggestTolerations(harms).find(({ workload }) => !LITERAL_WORKLOAD.test(workload));
  return odd && `"${odd.workload}" cannot be listed under workloads: tolerate its namespace or labels in premortem.yaml`;
}

/**
 * Opens the diff that tolerates the drain of these nodes. The entries come from the thorough result, because the quick check may
 * need less. Until there is a reason and that result, the prompt stays open.
 */
export function offerToleration(state: State, nodes: readonly string[], text: string): Next {
  const reason = text.trim();
  const askAgain = (why: string): Next => withNotice({ ...state, prompt: { asks: 'reason', text, before: '' } }, why, true);
  if (reason === '') return askAgain('a reason is needed');
  const answer = thoroughAnswer(state, nodes);
  if (!answer) return askAgain('still simulating this drain: try again shortly');
  if ('why' in answer) return withNotice(state, answer.why, true);
  const drain = answer.nodes[0]!;
  const refusal = describeRefusal(drain);
  if (refusal !== undefined) return withNotice(state, refusal, true);
  const suggestions = suggestTolerations(drain.harms);
  const entries = suggestions.map(({ workload, downtime, dataLoss }) => ({
    workloads: [workload],
    ...(downtime !== undefined && { downtime: formatDowntime(downtime) }),
    ...(dataLoss && { dataLoss }),
    reason,
  }));
  const { file, source } = state.subject.configFor(answer.file);
  const after = appendToConfig(source, 'tolerate', entries);
  if (typeof after !== 'string') return withNotice(state, after.trouble, true);
  const summary = [
    ...drain.harms.filter((harm) => suggestTolerations([harm]).length > 0).map((harm) => `Tolerates: ${describeHarm(harm)}`),
    'The entries apply to every node and every plan.',
  ];
  const changes = [{ file, before: source?.text, after }];
  return opened(state, { name: 'diff', title: `Tolerate the drain of ${drain.name}`, summary, changes, top: 0, back: 1 });
}
