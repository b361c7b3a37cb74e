/** The outages on an assumed cluster that any cluster would have. Nothing in that cluster is fragile, so they are the plan's own. */
import { hasTrait } from '../../model/actions.js';
import { deletesOf } from '../../model/effects.js';
import type { ReportedFinding } from '../../model/finding.js';
import type { ActionStep } from '../../model/plan.js';
import { causesOf, type Timeline } from '../../model/timeline.js';

/** The worst first. One of them names the harm, and a snapshot shows the rest. */
const OUTAGES = ['api-unavailable', 'etcd-no-quorum', 'dns-resolution', 'pod-network', 'service-unreachable'].map(
  (kind) => `outage/${kind}`,
);

/** The table of mistakes judges these. */
const isNodeWork = ({ action, affects }: ActionStep): boolean =>
  action === 'drain' || hasTrait(action, 'stopsHost') || hasTrait(action, 'restartsProcess') || affects?.nodes !== undefined;

const evictsByTaint = ({ action, operation = '' }: ActionStep): boolean => action === 'taint' && /:NoExecute(?!-)/.test(operation);

/** Whether a step stops a host, a process or a pod. */
export function isDisruptive(step: ActionStep): boolean {
  const { action, affects = {} } = step;
  if (action === 'run') return Object.keys(affects).length > 0 || deletesOf(step).affected;
  const changesPods = hasTrait(action, 'evictsPods') || hasTrait(action, 'targetsWorkload') || evictsByTaint(step);
  return isNodeWork(step) || changesPods || action === 'etcd-member' || action === 'restore';
}

/** The worst outage among the findings of a plan. An accepted mistake stands for what the work on its nodes causes. */
export function outageOfAnyCluster(
  findings: readonly ReportedFinding[],
  accepted: readonly ReportedFinding[],
  timeline: Timeline,
): ReportedFinding | undefined {
  const hasAcceptedMistake = accepted.some(({ mistake }) => mistake);
  const isExplained = (finding: ReportedFinding): boolean => hasAcceptedMistake && causesOf(finding, timeline).every(isNodeWork);
  // The length of a defragmentation depends on the size of the database, which is invented.
  const dependsOnSize = (finding: ReportedFinding): boolean => causesOf(finding, timeline).some(({ action }) => action === 'defrag');
  const errors = findings.filter((finding) => finding.severity === 'error' && !isExplained(finding) && !dependsOnSize(finding));
  // The simulation ends at a removal that etcd refuses, before the outage.
  const isRemoval = (step: ActionStep): boolean => step.action === 'etcd-member' && step.operation === 'remove';
  const endsAtRemoval = (finding: ReportedFinding): boolean =>
    finding.rule === 'plan/step-never-ends' && causesOf(finding, timeline).some(isRemoval);
  return OUTAGES.flatMap((rule) => errors.filter((finding) => finding.rule === rule))[0] ?? errors.find(endsAtRemoval);
}
