import { existsSync } from 'node:fs';
import '../../plugins/registry/all.js';
import { decideRun } from '../../engine/policy/outcome.js';
import { thresholdsUnder } from '../../engine/policy/thresholds.js';
import { withCurrentVersion } from '../../maintenance/upgrade/current-version.js';
import { checkUpgrade } from '../../maintenance/upgrade/upgradable.js';
import { useEncodings } from '../../project/config/encodings.js';
import { toolMetadata } from '../../project/reporting/about.js';
import { formatReport, type PrintableReport, type ReportFormat } from '../../project/reporting/format-report.js';
import { upgradableLines } from '../../report/maintenance/upgradable.js';
import { hasUnknown } from '../../report/sections/readiness.js';
import { paint } from '../../report/text/paint.js';
import { type Target } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { outputTargets } from '../flags/targets.js';
import { type ClusterValues, openFromArguments } from '../open-cluster.js';
import { outputCapabilities, writeOutputs } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import type { Cluster } from '../../maintenance/cluster.js';
import type { Report } from '../../model/report.js';

type UpgradableValues = ClusterValues & { readonly from?: string; readonly to?: string };

/** Says what blocks an upgrade. The exit status is 1 if something does, or if the result is unknown. */
export async function run(words: readonly string[], values: UpgradableValues): Promise<number> {
  useEncodings(values);
  const { version, paths } = splitArguments(words, values);
  const targets = outputTargets(values);
  const progress = terminalProgress(values.quiet === true);
  const cluster = await openFromArguments(paths, values, progress, 'versions').finally(progress.end);
  const { report, sources } = checkUpgrade(withCurrentVersion(cluster, values.from), version);

  const result = { report, sources, about: toolMetadata(cluster.context.ruleset.rules) };
  const outputs = targets.map(async (target) => ({ text: await formatResult(result, target, values), file: target.output }));
  writeOutputs(await Promise.all(outputs));
  return fails(report, cluster, values['fail-on-unknown'] === true) ? 1 : 0;
}

/** A plain version is never a path. Any other word that begins like a version is one unless such a file exists. */
function isVersion(word: string): boolean {
  if (/^v?\d+\.\d+(?:\.\d+)?$/.test(word)) return true;
  return /^v?\d[^/\\]*$/.test(word) && !existsSync(word);
}

function splitArguments(words: readonly string[], { to }: UpgradableValues): { version: string | undefined; paths: readonly string[] } {
  const [first = '', ...rest] = words;
  if (!isVersion(first)) return { version: to, paths: words };
  if (to !== undefined) throw new CommandError('--to and the argument VERSION exclude each other');
  return { version: first, paths: rest };
}

async function formatResult(result: PrintableReport, target: Target, values: UpgradableValues): Promise<string> {
  const { format = 'pretty' } = target;
  const display = outputCapabilities({ ...values, ...target });
  if (format !== 'pretty') return formatReport(result, format as ReportFormat, display);
  const { report, sources } = result;
  return paint(upgradableLines(report, report.readiness!, sources, display), display.colour);
}

function fails(report: Report, { context }: Cluster, failsOnUnknown: boolean): boolean {
  const readiness = report.readiness!;
  if (readiness.result === 'unknown' && context.options.failOn !== 'never') return true;
  if (failsOnUnknown && hasUnknown(report, readiness)) return true;
  return decideRun(report, { thresholdsAt: thresholdsUnder(context), failOnUnknown: failsOnUnknown, needsNoPlan: true }).status === 1;
}
