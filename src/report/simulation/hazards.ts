import type { Findings } from '../../engine/decision/decide.js';
import { meaningOf } from '../../engine/decision/meaning.js';
import { ALREADY_BROKEN, type ReportedFinding } from '../../model/finding.js';
import type { Timeline } from '../../model/timeline.js';

/** What a rule reports for a step and is not a simulated outage, such as a kubelet that cannot start. */
export interface Hazard {
  readonly rule: string;
  readonly message: string;
  readonly steps: readonly string[];
}

/** The findings of a plan that are neither an outage of the timeline nor the cause of one. */
function besideOutages(findings: readonly ReportedFinding[], { plan, cluster }: Timeline): ReportedFinding[] {
  return findings.filter((finding) => {
    const { rule, causeOf = [], announcedAt } = finding;
    const isOfPlan = finding.plan === plan && finding.cluster === cluster;
    const isInTimeline = rule.startsWith('outage/') && !announcedAt;
    return isOfPlan && causeOf.length === 0 && !isInTimeline && !/^(input|suppression)\//.test(rule);
  });
}

const asHazard = ({ rule, message, steps = [], announcedAt }: ReportedFinding): Hazard => ({ rule, message, steps: announcedAt ?? steps });

/** The errors that the timeline does not show. Without them, their steps would look safe. An outage that precedes the plan has no steps. */
export const hazardsOf = (findings: readonly ReportedFinding[], timeline: Timeline): Hazard[] =>
  besideOutages(findings, timeline)
    .filter(({ severity }) => severity === 'error')
    .map(asHazard)
    .filter(({ rule, steps }) => steps.length > 0 || rule === ALREADY_BROKEN);

const isHarmOfPlan = (finding: ReportedFinding): boolean => meaningOf(finding) === 'harm' && finding.rule !== ALREADY_BROKEN;

/** The harms that are warnings and that the timeline does not show, such as a drain that bypasses a PodDisruptionBudget. */
export const warningsOf = (findings: readonly ReportedFinding[], timeline: Timeline): Hazard[] =>
  besideOutages(findings, timeline)
    .filter((finding) => finding.severity === 'warning' && isHarmOfPlan(finding))
    .map(asHazard);

/** The harms that an entry or a toleration accepts, and that the timeline does not show. */
export function acceptedHazardsOf({ findings, suppressed }: Findings, timeline: Timeline): Hazard[] {
  const ignored = suppressed.filter(({ finding, suppression }) => !suppression.disabled && finding.severity !== 'info');
  const tolerated = findings.filter(({ severity, tolerated = [] }) => severity === 'info' && tolerated.length > 0);
  const accepted = [...ignored.map(({ finding }) => finding), ...tolerated];
  return besideOutages(accepted, timeline).filter(isHarmOfPlan).map(asHazard);
}

export const isCausedByStep = ({ steps }: Hazard, id: string): boolean => steps.some((step) => step === id || withoutBatch(step) === id);

/** The hazards of the steps that have begun at a moment. */
export const hazardsBy = (hazards: readonly Hazard[], { steps }: Timeline, at: number): Hazard[] =>
  hazards.filter((hazard) => hazard.steps.length === 0 || steps.some(({ id, from }) => from <= at && isCausedByStep(hazard, id)));

export const withoutBatch = (id: string): string => id.replace(/#\d+$/, '');

export const describeHazard = ({ message, rule }: Hazard): string => `${message} [${rule}]`;
