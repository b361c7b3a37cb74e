/**
 * Scripts verify their steps, and exit if the cluster does not look as they expect. The script's view of the cluster does not show
 * every effect, nor pods that the inventory leaves out. So a check that ends the script is tried again with an unknown result.
 */
import { hasAllLabels } from '../cluster/objects.js';
import type { FileSpan } from '../runbook.js';
import { report, type State, type Status } from './state.js';

export const placeOf = ({ file, start }: FileSpan): string => `${file}:${start}`;

/** Remembers a condition that has led to a failure, if it may have looked at something that the view lacks. */
export function noteFailedCheck({ session, observations, actions, fails }: State, at: FileSpan | undefined): void {
  if (!at || fails || observations.every(({ condition }) => condition === 'host-up')) return;
  const lacksPods = observations.at(-1)!.condition === 'pods-ready' && !session.context.inventory?.nodes.some(hasAllLabels);
  if (actions > 0 || lacksPods) session.failedChecks.push(at);
}

/** The status of a check, or undefined if it is doubted. */
export function checkedStatus(state: State, status: Status, at: () => FileSpan): Status {
  const { doubted } = state.session;
  if (doubted.size === 0 || state.fails || status === undefined || !doubted.has(placeOf(at()))) return status;
  const advice = 'make sure that it passes on the real cluster, because the script stops otherwise';
  report(state, 'warning', 'this check fails on what the inventory shows, but is simulated as passing', advice, at());
  return undefined;
}
