/**
 * What a condition says about health. The API conventions leave the polarity to the name (kubernetes/community
 * `contributors/devel/sig-architecture/api-conventions.md`, "Typical status properties"), so the words of the name decide. These are the
 * project's own lists, and a name with none of their words is not understood.
 */
import type { ConditionMeaning } from '../../../model/condition.js';
import { memoizeRecent } from '../../../model/memoize.js';
import { isNodeProblem } from '../../../kubernetes/platforms/detect.js';

export const NOT_UNDERSTOOD = 'unknown';

export type Meaning = ConditionMeaning | typeof NOT_UNDERSTOOD;

const words = (list: string): RegExp => new RegExp(` (?:${list.trim().replaceAll(/\s+/g, '|')}) `);

const BAD = words(`fail(?:ed|ure|ing)? errors? errored degraded stalled unavailable unhealthy unreachable unschedulable unready invalid
  pressure problems? deadlock corrupt(?:ed)? frequent readonly missing lost conflict(?:s|ed)? denied rejected refused exceeded exhausted
  timeout broken faulted down crashed backoff forbidden unauthorized`);
const GOOD = words(`ready available healthy established accepted synced programmed succeeded success valid resolved reconciled admitted
  initialized installed deployed released bound registered connected reachable running able approved complete completed`);
const ACTIVITY =
  words(`progressing reconciling issuing updating updated upgrading upgradeable scaling rolling resizing resize pending deleting
  terminating remediating paused suspended active limited allowed drifted consolidatable empty expired date met`);
const NEGATION = words('not no non');

const split = (name: string): string =>
  ` ${name
    .replace(/^.*\//, '')
    .replaceAll(/([a-z\d])([A-Z])|([A-Z])([A-Z][a-z])/g, '$1$3 $2$4')
    .toLowerCase()} `;

/** The node conditions that report the progress of a maintenance (KEP-5683, kubernetes/kubernetes#139993). */
const NODE_LIFECYCLE: ReadonlySet<string> = new Set(['MaintenancePlanned', 'MaintenanceInProgress', 'DrainInProgress', 'Drained']);

/** A cluster has a few hundred names. */
const MAX_CACHED = 2000;

export const meaningOf = memoizeRecent((type): Meaning => {
  if (isNodeProblem(type)) return 'bad';
  if (NODE_LIFECYCLE.has(type)) return 'activity';
  const name = split(type).replace(' read only ', ' readonly ');
  const isNegated = NEGATION.test(name);
  if (BAD.test(name)) return isNegated ? 'good' : 'bad';
  const lastWord = name.slice(name.lastIndexOf(' ', name.length - 2));
  if (GOOD.test(name) && !ACTIVITY.test(lastWord)) return isNegated ? 'bad' : 'good';
  return ACTIVITY.test(name) ? 'activity' : NOT_UNDERSTOOD;
}, MAX_CACHED);

/** Whether the reason of a condition, or a phase, names a failure: `ProgressDeadlineExceeded`, `NotReady`, but not `NoErrors`. */
export const namesFailure = (reason: string): boolean => meaningOf(reason) === 'bad';
