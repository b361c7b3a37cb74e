import type { Finding } from '../../../model/finding.js';
import { identityText } from '../../../model/wording.js';

/** A step's executions are called `id#2` in later batches, and `id/drain` where a command expands to several actions. */
const isExecutionOf = (execution: string, id: string): boolean =>
  execution.startsWith(id) && /^(?:$|[#/])/.test(execution.slice(id.length));

/** Says in the message of an outage if a step that causes it rests on one of the unconfirmed guesses. */
export function withGuessCaveat(finding: Finding, guesses: readonly Finding[]): Finding {
  if (!finding.impacts) return finding;
  const isCause = (id: string): boolean => (finding.steps ?? []).some((execution) => isExecutionOf(execution, id));
  const { length } = guesses.filter(({ steps }) => steps?.some(isCause));
  if (length === 0) return finding;
  const caveat = `rests on ${length === 1 ? 'an unconfirmed guess' : `${length} unconfirmed guesses`}`;
  return { ...finding, identity: identityText(finding), message: `${finding.message}; ${caveat}` };
}
