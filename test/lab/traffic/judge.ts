/** Compares a prediction with a measurement. The client is the oracle. */
import type { Figures, Measurement } from './measure.js';
import type { Harm } from './premortem.js';
import { OUTSIDE, type Round } from './records.js';

/** The rows of the summary. An outcome in capitals counts against a target. */
export const VERDICTS = [
  'safe: no request failed',
  'safe: only the race',
  'safe: LOST REQUESTS',
  'note: no request lost',
  'note: lost requests',
  'gap: right',
  'gap: WRONG',
  'gap: no length predicted',
  'outage: occurred',
  'outage: DID NOT OCCUR',
  'possible outage: occurred',
  'possible outage: DID NOT OCCUR',
  'preparation: no request failed',
  'preparation: only the race',
  'preparation: LOST REQUESTS',
  'fix: no request failed',
  'fix: only the race',
  'fix: LOST REQUESTS',
] as const;
export type Verdict = (typeof VERDICTS)[number];

const TOLERANCE = { seconds: 3, share: 1 / 4 };
/** A gap of this length is an outage, even within the race. */
const OUTAGE_SECONDS = 1;

const outcomeOf = ({ lost, failed }: Figures) => (lost > 0 ? 'LOST REQUESTS' : failed > 0 ? 'only the race' : 'no request failed');

/** A harm "from outside" is judged by the load balancer's client, and any other gap by the clients on the nodes. */
function judgeHarm(harm: Harm, measurement: Measurement): Verdict[] {
  const isOutside = harm.target.endsWith(' from outside') && OUTSIDE in measurement.clients;
  const { lost, gap } = isOutside ? measurement.clients[OUTSIDE] : measurement;
  const outage =
    `${harm.possible ? 'possible outage' : 'outage'}: ${lost > 0 || gap >= OUTAGE_SECONDS ? 'occurred' : 'DID NOT OCCUR'}` as const;
  if (harm.kind !== 'service-unreachable' || harm.result !== 'downtime') return [outage];
  if (typeof harm.seconds !== 'number' || harm.atLeast) return [outage, 'gap: no length predicted'];
  const clients = Object.entries(measurement.clients).flatMap(([name, figures]) => ((name === OUTSIDE) === isOutside ? [figures] : []));
  const measured = Math.max(...clients.map((figures) => figures.gap));
  const isClose = Math.abs(measured - harm.seconds) <= Math.max(TOLERANCE.seconds, measured * TOLERANCE.share);
  return [outage, isClose && !clients.some(({ stillFailing }) => stillFailing) ? 'gap: right' : 'gap: WRONG'];
}

/** `harms` are the workload's own. A harm with the result "safe" is a note. */
export function judgeDrain(harms: readonly Harm[], measurement: Measurement): Verdict[] {
  if (harms.length === 0) return [`safe: ${outcomeOf(measurement)}`];
  const counting = harms.filter(({ result }) => result !== 'safe');
  if (counting.length === 0) return [measurement.lost > 0 ? 'note: lost requests' : 'note: no request lost'];
  return counting.flatMap((harm) => judgeHarm(harm, measurement));
}

export const judgeAdvice = (kind: Extract<Round['kind'], 'preparation' | 'fix'>, measurement: Measurement): Verdict =>
  `${kind}: ${outcomeOf(measurement)}`;

/** The targets that the verdicts of a run miss. */
export function missedTargets(verdicts: readonly Verdict[]): string[] {
  const count = (pattern: RegExp) => verdicts.filter((verdict) => pattern.test(verdict)).length;
  const misses = {
    'a workload that is safe without a note lost requests': count(/^safe: LOST/) > 0,
    'fewer than nine in ten gaps are right': count(/^gap: WRONG/) * 10 > count(/^gap: (right|WRONG)/),
    'more than one in ten outages did not occur': count(/outage: DID NOT/) * 10 > count(/outage: /),
    'a workload lost requests after advice': count(/^(preparation|fix): LOST/) > 0,
  };
  return Object.entries(misses).flatMap(([target, isMissed]) => (isMissed ? [target] : []));
}
