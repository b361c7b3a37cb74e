/** A report under the policy of its project, with the sources that its reporters need. */
import { withoutAssumedResults } from '../findings/assumed-cluster.js';
import { type Project, type ReportUnderPolicy, applyProjectPolicy } from '../../engine/policy/project-policy.js';
import type { Checked } from '../../engine/judge/checked.js';
import type { Masked } from '../../model/masked.js';
import type { Report } from '../../model/report.js';
import { maskReport } from './secrets.js';
import { reportSources, type MaskedSources } from './sources.js';
import { withAges } from '../../input/load/input-ages.js';
import type { Pair } from '../../model/plan.js';
import type { Timeline } from '../../model/timeline.js';
import { asksAbout, completeReadings } from '../findings/line-readings.js';
import { possibleAnswers } from '../findings/possible-answers.js';
import { planTextOf } from '../findings/plan-text.js';
import { withRepairLines } from '../findings/repair-lines.js';
import { stepNamesOf } from '../findings/step-names.js';
import { withFinalProperties } from '../findings/final-properties.js';
import { usedRows } from '../findings/used-rows.js';

export type FinalReport = ReportUnderPolicy<MaskedSources>;

export type MaskedReport = FinalReport & { readonly report: Masked<Report> };

/** Never print this report. Edits of the user's files are computed from it. */
export const unmaskedReport = (checked: Checked, project: Project): FinalReport =>
  applyProjectPolicy(checked, project, (others) => reportSources(project.inputs.parsed, checked.sources, others, checked.simulated));

function withReadings(timeline: Timeline, { plan, inventory }: Pair, checked: Checked, { report, sources }: FinalReport): Timeline {
  const reading = checked.readings?.find(({ file, cluster }) => file === plan.at.file && cluster === timeline.cluster);
  if (!reading || !timeline.coverage) return timeline;
  const lines = completeReadings(plan, timeline, [...report.findings, ...report.suppressed.map(({ finding }) => finding)], sources);
  const findings = report.findings.filter((finding) => asksAbout(finding, timeline));
  const answers = possibleAnswers({ findings, lines, steps: timeline.steps, reading, inventory, texts: checked.sources, sources });
  const rows = usedRows(reading.rows, sources);
  return { ...timeline, coverage: { ...timeline.coverage, lines, answers, ...(rows.length > 0 && { rows }) } };
}

/** The report that may be shown: with the policy applied, and without credentials. */
export function finalReport(checked: Checked, project: Project): MaskedReport {
  const result = unmaskedReport(checked, project);
  const timelines = result.report.timelines.map((timeline, index) => {
    const { plan } = checked.simulated[index]!;
    const stepNames = stepNamesOf(plan, result.sources);
    const planText = planTextOf(plan, timeline, checked.sources, result.sources);
    const inputs = withAges(timeline.clusterFiles ?? [], project.inputs.parsed, project.options.today);
    const read = withReadings(timeline, checked.simulated[index]!, checked, result);
    return { ...read, inputs, planText, ...(stepNames.length > 0 && { stepNames }) };
  });
  const findings = withRepairLines(result.report.findings, checked, project.inputs.parsed, result.sources);
  const shown = withoutAssumedResults({ ...result.report, findings, timelines });
  return { ...result, report: maskReport(withFinalProperties(shown, checked.simulated, result.sources), result.sources.mask) };
}
