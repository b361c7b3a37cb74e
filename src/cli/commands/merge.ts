import '../../plugins/registry/all.js';
import { mergeShards, mismatch } from '../../report/compare/merge-shards.js';
import { summarize, orderFindings } from '../../engine/judge/findings/order.js';
import type { Finding } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import { pretty } from '../../report/formats/pretty.js';
import { isFormat, reporters } from '../../report/reporters.js';
import { toolMetadata, withHtmlAssets } from '../../project/reporting/about.js';
import { quoted } from '../arguments.js';
import { CommandError, type Values } from '../command.js';
import type { FailOn } from '../../engine/policy/settings.js';
import { settings } from '../../project/config/settings.js';
import { signatureMismatch } from '../../project/workers/run-signature.js';
import { failureReason } from '../../engine/policy/fail-on.js';
import { readTextFile } from '../../project/discovery/files.js';
import { writeOutput, outputCapabilities, refuseOverwriting, printFailureReason } from '../output.js';
import { loadRuleset } from '../../project/rules/ruleset.js';
import { sortSuppressed } from '../../engine/policy/apply-policy.js';
import { limitIn, type PartialReport, parsePartial, partialSources, touchedIn } from '../../project/workers/shard.js';
import { addToSummary, stepSummary, SUMMARY_ROOM } from '../step-summary.js';
import { outputTargets } from '../flags/targets.js';
import { withRepositoryPaths } from '../../project/reporting/repository-paths.js';

/** Merges the partial reports of `lint --shard`, with the same output and exit status as a single run. */
export async function run(files: readonly string[], values: Values): Promise<number> {
  const targets = outputTargets(values);
  const shares = files.map(share);
  const wrong = signatureMismatch(shares.map(({ options, inputs }, i) => ({ file: files[i]!, options, inputs }))) ?? mismatch(shares);
  if (wrong !== undefined) throw new CommandError(`cannot merge these reports: ${wrong}`);
  for (const { output } of targets) refuseOverwriting(output, files);
  const { rules, ...rest } = mergeShards(shares);
  const findings = orderFindings(
    rest.findings.map(({ causeOf: _, ...finding }) => finding),
    rest.timelines,
  );
  const suppressed = sortSuppressed(rest.suppressed);
  const report: Report = { ...rest, findings, suppressed, summary: { ...summarize(findings), suppressed: suppressed.length, rules } };
  const sources = partialSources(shares);
  const about = toolMetadata((await loadRuleset(settings(values.config).rules)).rules);
  const printed = async (format: string, output: string | undefined, room?: number) => {
    const print = isFormat(format) ? await reporters[format]() : pretty;
    const look = outputCapabilities({ ...values, ...(output !== undefined && { output }) });
    return print(report, withRepositoryPaths(format, sources), look, {
      ...(await withHtmlAssets(about, format)),
      ...(room !== undefined && { room }),
    });
  };
  for (const { format = 'pretty', output } of targets) writeOutput(await printed(format, output), output);
  const summary = targets.some(({ format }) => format === 'github') ? stepSummary() : undefined;
  if (summary !== undefined) addToSummary(summary, await printed('markdown', summary, SUMMARY_ROOM));
  if (shares.some(({ broken }) => broken)) return 2;
  const limit = values['fail-on'] ?? (shares[0]!.options['--fail-on'] as FailOn | undefined);
  const limitOf = (finding: Finding) => limit ?? limitIn(shares, finding);
  const touched = touchedIn(shares);
  const why = failureReason(
    report,
    { limitOf, ...(touched && { touched }) },
    values['fail-on-unknown'] ?? shares.some(({ options }) => options['--fail-on-unknown'] !== undefined),
  );
  printFailureReason(why, report, targets, values);
  return why === undefined ? 0 : 1;
}

function share(file: string): PartialReport {
  const content = readTextFile(file);
  if (typeof content !== 'string') throw new CommandError(`cannot read ${quoted(file)}: ${content.why}`);
  return parsePartial(file, content);
}
