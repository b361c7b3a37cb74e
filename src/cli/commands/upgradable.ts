import { existsSync } from 'node:fs';
import '../../plugins/registry/all.js';
import { withCurrentVersion } from '../../maintenance/upgrade/current-version.js';
import { checkUpgrade } from '../../maintenance/upgrade/upgradable.js';
import { failureReason, thresholdOf } from '../../engine/policy/fail-on.js';
import { toolMetadata } from '../../project/reporting/about.js';
import { formatReport, type ReportFormat } from '../../project/reporting/format-report.js';
import { upgradableLines } from '../../report/maintenance/upgradable.js';
import { hasUnknown } from '../../report/sections/readiness.js';
import { paint } from '../../report/text/paint.js';
import { CommandError } from '../command.js';
import { outputTargets } from '../flags/targets.js';
import { type ClusterValues, openFromArguments } from '../open-cluster.js';
import { outputCapabilities, writeOutput } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';

export async function run(
  words: readonly string[],
  values: ClusterValues & { readonly from?: string; readonly to?: string },
): Promise<number> {
  const [first = ''] = words;
  const hasVersion = /^v?\d+\.\d+(?:\.\d+)?$/.test(first) || (/^v?\d[^/\\]*$/.test(first) && !existsSync(first));
  if (hasVersion && values.to !== undefined) throw new CommandError('--to and the argument VERSION exclude each other');
  const targets = outputTargets(values);
  const progress = terminalProgress(values.quiet === true);
  const cluster = await openFromArguments(hasVersion ? words.slice(1) : words, values, progress, 'versions').finally(progress.end);
  const { report, sources } = checkUpgrade(withCurrentVersion(cluster, values.from), hasVersion ? first : values.to);
  const readiness = report.readiness!;
  const about = toolMetadata(cluster.context.ruleset.rules);
  for (const { format = 'pretty', output } of targets) {
    const display = outputCapabilities({ ...values, ...(output !== undefined && { output }) });
    const text =
      format === 'pretty'
        ? paint(upgradableLines(report, readiness, sources, display), display.colour)
        : await formatReport({ report, sources, about }, format as ReportFormat, display);
    writeOutput(text, output);
  }
  const failsOnUnknown = values['fail-on-unknown'] === true;
  const fails = failureReason(report, { limitOf: (finding) => thresholdOf(cluster.context, finding) }, failsOnUnknown) !== undefined;
  const isUnknown = readiness.result === 'unknown' && cluster.context.options.failOn !== 'never';
  return fails || isUnknown || (failsOnUnknown && hasUnknown(report, readiness)) ? 1 : 0;
}
