import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { simulationWork } from '../../../src/advice/mitigations/simulate.js';
import type { Observation, Outcome } from './observe.js';

/** The timeline of draining some nodes of a dump, one after the other. */
export function simulateDrains(items: readonly object[], drains: readonly string[]) {
  const steps = drains.map((node) => ({ action: 'run', command: `kubectl drain ${node} --ignore-daemonsets` }));
  const files = {
    'dump.json': { apiVersion: 'v1', kind: 'List', items },
    'plan.json': { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'drain' }, spec: { steps } },
  };
  const { pairs, findings } = read(Object.entries(files).map(([file, value]) => parseInput({ file, text: JSON.stringify(value) })));
  if (!pairs[0]) throw new Error(findings.map(({ message }) => message).join('; '));
  return {
    findings,
    impacts: runToCompletion(simulationWork(pairs[0].inventory, pairs[0].plan, { changes: false })).impacts,
  };
}

type Impacts = ReturnType<typeof simulateDrains>['impacts'];

const ENDLESS = { blocks: 'drain-blocked', pending: 'pods-pending' } as const;
const reports = (impacts: Impacts, outcome: keyof typeof ENDLESS) =>
  impacts.some(({ kind, to, worst }) => kind === ENDLESS[outcome] && (to === null || worst.to === null));

/** The outcome of the likely scenario. */
export function outcomeOf(impacts: Impacts): Outcome {
  const likely = impacts.filter(({ certainty, to }) => certainty !== 'possible' && to === null);
  return reports(likely, 'blocks') ? 'blocks' : reports(likely, 'pending') ? 'pending' : 'finishes';
}

function verdictOf(observed: Outcome, impacts: Impacts) {
  if (outcomeOf(impacts) === observed) return observed === 'finishes' && reports(impacts, 'pending') ? 'exact, with a warning' : 'exact';
  if (observed === 'finishes') return 'false alarm';
  if (outcomeOf(impacts) === 'finishes' && reports(impacts, observed)) return 'reported as possible';
  return reports(impacts, 'blocks') || reports(impacts, 'pending') ? 'other failure' : 'false safe';
}

export function compare({ items, drains, outcome }: Observation) {
  const { impacts } = simulateDrains(items, drains);
  return { predicted: outcomeOf(impacts), verdict: verdictOf(outcome, impacts) };
}
