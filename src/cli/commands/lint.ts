import '../../plugins/registry/all.js';
import type { Cost } from '../../engine/judge/judge.js';
import { sumOf } from '../../model/collections.js';
import { toolMetadata } from '../../project/reporting/about.js';
import type { Values } from '../command.js';
import { inputPaths } from '../../project/discovery/discover.js';
import { writeOutput, outputCapabilities, note, printRuleProblems, refuseOverwriting, printFailureReason } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { printToStderr } from '../terminal/streams.js';
import { addToSummary, stepSummary, SUMMARY_ROOM } from '../step-summary.js';
import { serializePartial } from '../../project/workers/shard.js';
import { outputTargets } from '../flags/targets.js';
import { withRepairs } from '../../project/reporting/repairs.js';
import { lintProject } from '../../project/lint.js';
import { formatReport, type ReportFormat } from '../../project/reporting/format-report.js';
import { isPublished } from '../flags/ci.js';
import { optionsOf } from '../flags/options.js';
import { tableText } from '../../report/text/table.js';

/** Lints and prints the report. The exit status is 1 if a finding is at or above the threshold. */
export async function run(paths: readonly string[], values: Values): Promise<number> {
  const progress = terminalProgress(values.quiet ?? false);
  const targets = outputTargets(values);
  const result = await lintProject(paths, optionsOf(values), progress, {
    onFilesRead(parsed, config) {
      for (const { output } of targets) refuseOverwriting(output, inputPaths(parsed, config));
    },
  });
  const { report, published, unrecognizedFiles, ignored } = result;
  const [sources, about] = [withRepairs(result), toolMetadata(result.rules)];

  /** `room`: the most characters that the text may have. */
  async function render(format: string, output: string | undefined, room?: number): Promise<string> {
    if (format === 'partial') return serializePartial({ ...result, sources, ...published }, about);
    const display = outputCapabilities({ ...values, ...(output !== undefined && { output }) });
    return formatReport(
      { report, sources, ...(isPublished(output) && published), published, about: { ...about, ...(room !== undefined && { room }) } },
      format as ReportFormat,
      display,
    );
  }

  progress.stage('printing');
  const outputs: { readonly text: string; readonly file: string | undefined }[] = [];
  for (const { format = result.shard ? 'partial' : 'pretty', output } of targets)
    outputs.push({ text: await render(format, output), file: output });
  const summaryFile = targets.some(({ format }) => format === 'github') ? stepSummary() : undefined;
  const summary = summaryFile === undefined ? '' : await render('markdown', summaryFile, SUMMARY_ROOM);
  progress.end();

  printRuleProblems(result.ruleProblems);
  if (!values.quiet && unrecognizedFiles.length > 0) note(`not read: ${fileList(unrecognizedFiles)}: no supported content`);
  if (!values.quiet && ignored.length > 0) note(`git ignores ${fileList(ignored)}: skipped unless passed explicitly`);
  for (const { text, file } of outputs) writeOutput(text, file);
  printFailureReason(result.failure, report, targets, values);
  if (summaryFile !== undefined) addToSummary(summaryFile, summary);
  if (values.stats) printToStderr(costTable(result.costs));
  return result.status;
}

/** A table of each rule's cost, slowest first. */
function costTable(costs: readonly Cost[]): string {
  const total = { rule: 'all', steps: sumOf(costs, ({ steps }) => steps), ms: sumOf(costs, ({ ms = 0 }) => ms) };
  const sorted = costs.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0) || b.steps - a.steps);
  const rows = [...sorted, total].map(({ rule, steps, ms = 0 }) => ({ cells: [rule, String(steps), ms.toFixed(2)] }));
  const columns = [{ head: 'rule' }, { head: 'steps', least: 10, isRight: true }, { head: 'ms', least: 9, isRight: true }];
  return `${tableText({ columns, rows }, { width: Number.POSITIVE_INFINITY }).join('\n')}\n`;
}

function fileList(files: readonly string[]): string {
  const more = files.length - 3;
  return more > 1 ? `${files.slice(0, 3).join(', ')} and ${more} more` : files.join(', ');
}
