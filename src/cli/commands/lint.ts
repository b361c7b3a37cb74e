import '../../plugins/registry/all.js';
import type { Cost } from '../../engine/judge/judge.js';
import { sumOf } from '../../model/collections.js';
import { useEncodings } from '../../project/config/encodings.js';
import { toolMetadata } from '../../project/reporting/about.js';
import type { Values } from '../command.js';
import { inputPaths } from '../../project/discovery/discover.js';
import { hasPlan } from '../../project/discovery/named-files.js';
import { outputCapabilities, note, printRuleProblems, refuseOverwriting, printFailureReason } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { printToStderr } from '../terminal/streams.js';
import { serializePartial } from '../../project/workers/shard.js';
import { outputTargets } from '../flags/targets.js';
import { withRepairs } from '../../project/reporting/repairs.js';
import { type LintedProject, lintProject } from '../../project/lint.js';
import { formatReport, type ReportFormat } from '../../project/reporting/format-report.js';
import { isPublished } from '../flags/ci.js';
import { optionsOf } from '../flags/options.js';
import { tableText } from '../../report/text/table.js';
import { type Renderer, renderReport, writeReport } from '../print-report.js';
import { runArguments, withOptionsInQuestions } from '../run-arguments.js';

/** Lints and prints the report. The exit status is 1 if a finding is at or above the threshold. */
export async function run(paths: readonly string[], values: Values): Promise<number> {
  useEncodings(values);
  const progress = terminalProgress(values.quiet ?? false);
  const targets = outputTargets(values);
  const result = await lintProject(paths, optionsOf(values), progress, {
    // The concise format has no room for mitigations.
    mitigations: !values['no-mitigations'] && targets.some(({ format }) => format !== 'concise'),
    diagnoses: !values.verbose && targets.every(({ format = 'pretty' }) => format === 'pretty') && !values.shard ? 'brief' : true,
    onFilesRead(parsed, config) {
      for (const { output } of targets) refuseOverwriting(output, inputPaths(parsed, config));
    },
  });

  progress.stage('printing');
  const rendered = await renderReport(targets, rendererOf(result, paths, values));
  progress.end();

  printRuleProblems(result.ruleProblems);
  if (!values.quiet) noteSkippedFiles(result);
  writeReport(rendered);
  printFailureReason(result.failure, result.report, targets, values);
  if (values.stats) printToStderr(costTable(result.costs));
  return result.status;
}

/** For a folder with a cluster and no named plan, `fix` patches the cluster. The runbooks that were found in it must then be named. */
function argumentsOf({ parsed }: LintedProject, paths: readonly string[], values: Values): ReturnType<typeof runArguments> {
  const plans = parsed.filter(hasPlan);
  const found = plans.every(({ isFound }) => isFound) && plans.some(({ assumed }) => !assumed) ? plans.map(({ file }) => file) : [];
  const ofFix = found.length > 0 ? [...found, ...(paths.length > 0 ? paths : ['.'])] : paths;
  return (command, clusterFiles) => runArguments(command.startsWith('fix') ? ofFix : paths, values)(command, clusterFiles);
}

function rendererOf(result: LintedProject, paths: readonly string[], values: Values): Renderer {
  const { published } = result;
  const local = { report: result.report, sources: withRepairs(result) };
  const about = toolMetadata(result.rules);
  const defaultFormat = result.shard ? 'partial' : 'pretty';
  return async (target, limit) => {
    const { format = defaultFormat, output } = target;
    const view = published && (format === 'partial' || isPublished(output)) ? published : local;
    const sources = { ...view.sources, withArguments: argumentsOf(result, paths, values) };
    const report = withOptionsInQuestions(view.report, values);
    if (format === 'partial') return serializePartial({ ...result, ...view, report, sources }, about);
    const display = outputCapabilities({ ...values, ...target });
    return formatReport({ report, sources, published, about: { ...about, ...limit } }, format as ReportFormat, display);
  };
}

function noteSkippedFiles({ unrecognizedFiles, ignored }: LintedProject): void {
  if (unrecognizedFiles.length > 0) note(`not read: ${fileList(unrecognizedFiles)}: no supported content`);
  if (ignored.length > 0) note(`git ignores ${fileList(ignored)}: skipped unless passed explicitly`);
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
