/** A report under the policy of its project, with the sources that its reporters need. */
import { withoutAssumedResults } from '../findings/assumed-cluster.js';
import { type Project, type ReportUnderPolicy, applyProjectPolicy } from '../../engine/policy/project-policy.js';
import type { Checked } from '../../engine/judge/checked.js';
import type { Masked } from '../../model/masked.js';
import type { Report } from '../../model/report.js';
import { maskReport } from './secrets.js';
import { reportSources, type MaskedSources } from './sources.js';
import { withAges } from '../../input/load/input-ages.js';
import { planTextOf } from '../findings/plan-text.js';
import { withRepairLines } from '../findings/repair-lines.js';
import { stepNamesOf } from '../findings/step-names.js';

export type FinalReport = ReportUnderPolicy<MaskedSources>;

export type MaskedReport = FinalReport & { readonly report: Masked<Report> };

/** Never print this report. Edits of the user's files are computed from it. */
export const unmaskedReport = (checked: Checked, project: Project): FinalReport =>
  applyProjectPolicy(checked, project, (others) => reportSources(project.inputs.parsed, checked.sources, others, checked.simulated));

/** The report that may be shown: with the policy applied, and without credentials. */
export function finalReport(checked: Checked, project: Project): MaskedReport {
  const result = unmaskedReport(checked, project);
  const timelines = result.report.timelines.map((timeline, index) => {
    const { plan } = checked.simulated[index]!;
    const stepNames = stepNamesOf(plan, result.sources);
    const planText = planTextOf(plan, timeline, checked.sources, result.sources);
    const inputs = withAges(timeline.clusterFiles ?? [], project.inputs.parsed, project.options.today);
    return { ...timeline, inputs, planText, ...(stepNames.length > 0 && { stepNames }) };
  });
  const findings = withRepairLines(result.report.findings, checked, project.inputs.parsed, result.sources);
  return { ...result, report: maskReport(withoutAssumedResults({ ...result.report, findings, timelines }), result.sources.mask) };
}
