/** Decides which faults of the text a simulation clears. */
import {
  FAILURE_IGNORED,
  GRACE_CUT_SHORT,
  IGNORES_BUDGETS,
  NO_DRAIN,
  TOO_MANY,
  UNCORDONED_EARLY,
  WRONG_ORDER,
  DRAIN_REFUSED,
  DRAIN_TIMEOUT,
} from '../../../model/mistake-rules.js';
import type { Place } from '../../../model/place.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import type { Suspect } from '../suspect.js';
import type { Evidence } from './situation.js';

/** The rules of the findings that show pods on a node that stops, apart from the outages. */
const PODS_ON_NODE = /^(?:workload\/|outage\/pod-eviction$|upgrade\/kubelet-in-place$|node\/pods-killed-at-shutdown$)/;

/** Their rule files judge the simulated steps, and name the workloads. */
export const hasRuleFile = (rule: string): boolean => [FAILURE_IGNORED, IGNORES_BUDGETS, GRACE_CUT_SHORT, UNCORDONED_EARLY].includes(rule);

const isAt = ({ file, pointer }: Place, { at }: Step): boolean => file === at.file && `${pointer}/`.startsWith(`${at.pointer}/`);

function hitsPods({ findingsAt, impacts }: Evidence, step: ActionStep): boolean {
  const stopsPod = impacts.some(({ cause }) => cause.some(({ pod, place }) => pod !== undefined && isAt(place, step)));
  return stopsPod || findingsAt(step).some(({ rule }) => PODS_ON_NODE.test(rule));
}

/** Lets the finding of a rule file stand for a suspect. */
export function withFinding(suspect: Suspect, { findings }: Evidence): Suspect {
  const finding = findings.find(({ rule, evidence }) => rule === suspect.rule && isAt(evidence[0].place, suspect.step));
  return finding && hasRuleFile(finding.rule) ? { ...suspect, finding, place: finding.evidence[0].place } : suspect;
}

/** Whether the simulation has found a harm that the repair of a suspect may remove. Where other rules judge the same, they have found none. */
export function isBlamed({ rule, work }: Suspect, evidence: Evidence): boolean {
  if (!work) return true;
  if (hasRuleFile(rule) || rule === DRAIN_REFUSED || rule === DRAIN_TIMEOUT) return false;
  if (rule === NO_DRAIN) return hitsPods(evidence, work);
  return (rule === TOO_MANY || rule === WRONG_ORDER ? evidence.findingsAt(work) : evidence.findings).length > 0;
}
