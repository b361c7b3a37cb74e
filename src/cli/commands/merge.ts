import '../../plugins/registry/all.js';
import { underReviewFirst } from '../../engine/policy/doubts.js';
import { decideRun } from '../../engine/policy/outcome.js';
import type { Masked } from '../../model/masked.js';
import { mergeShards, mismatch } from '../../report/compare/merge-shards.js';
import { summarize, orderFindings } from '../../engine/judge/findings/order.js';
import type { Report } from '../../model/report.js';
import { toolMetadata } from '../../project/reporting/about.js';
import { NOTHING_TO_MASK } from '../../source/secrets/masker.js';
import { quoted } from '../../model/command-error.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import type { FailOn } from '../../engine/policy/settings.js';
import { settings } from '../../project/config/settings.js';
import { signatureMismatch } from '../../project/workers/run-signature.js';
import { readOwnFile } from '../../project/discovery/files.js';
import { outputCapabilities, refuseOverwriting, printFailureReason } from '../output.js';
import { loadRuleset } from '../../project/rules/ruleset.js';
import { sortSuppressed } from '../../engine/policy/apply-policy.js';
import { type PartialReport, parsePartial, partialSources, touchedIn, thresholdsIn } from '../../project/workers/shard.js';
import { outputTargets } from '../flags/targets.js';
import { type Renderer, renderReport, writeReport } from '../print-report.js';
import { formatReport, type ReportFormat } from '../../project/reporting/format-report.js';

/** Merges the partial reports of `lint --shard`, with the same output and exit status as a single run. */
export async function run(files: readonly string[], values: Values): Promise<number> {
  const targets = outputTargets(values);
  const shards = files.map(readShard);
  refuseMismatch(shards);
  for (const { output } of targets) refuseOverwriting(output, files);

  const report = mergedReport(shards, values);
  const render = await rendererOf(report, shards, values);
  writeReport(await renderReport(targets, render));
  if (shards.some(({ broken }) => broken)) return 2;

  const failure = failureOf(report, shards, values);
  printFailureReason(failure, report, targets, values);
  return failure === undefined ? 0 : 1;
}

type Shard = PartialReport & { readonly file: string };

function readShard(file: string): Shard {
  const content = readOwnFile(file);
  if (typeof content !== 'string') throw new CommandError(`cannot read ${quoted(file)}: ${content.why}`);
  return { ...parsePartial(file, content), file };
}

function refuseMismatch(shards: readonly Shard[]): void {
  const difference = signatureMismatch(shards) ?? mismatch(shards);
  if (difference !== undefined) throw new CommandError(`cannot merge these reports: ${difference}`);
}

function mergedReport(shards: readonly Shard[], values: Values): Masked<Report> {
  const { rules, ...merged } = mergeShards(shards);
  const isStrict = values['fail-on'] === 'review-first';
  const judged = isStrict ? underReviewFirst(merged) : merged;
  const listsAllConcerns = isStrict || shards.some(({ report }) => report.listsAllConcerns);
  const unlinked = judged.findings.map(({ causeOf: _, ...finding }) => finding);
  const findings = orderFindings(unlinked, merged.timelines);
  const suppressed = sortSuppressed(judged.suppressed);
  const summary = { ...summarize(findings), suppressed: suppressed.length, rules };
  // Each shard was masked before it was written.
  return NOTHING_TO_MASK({ ...merged, findings, suppressed, summary, ...(listsAllConcerns && { listsAllConcerns }) });
}

async function rendererOf(report: Masked<Report>, shards: readonly Shard[], values: Values): Promise<Renderer> {
  const sources = partialSources(shards);
  const { rules } = await loadRuleset(settings(values.config).rules);
  const about = toolMetadata(rules);
  return (target, limit) => {
    const display = outputCapabilities({ ...values, ...target });
    return formatReport({ report, sources, about: { ...about, ...limit } }, target.format as ReportFormat | undefined, display);
  };
}

/** The options of `merge` take precedence over those of the shards, which are equal in all shards. */
function failureOf(report: Report, shards: readonly Shard[], values: Values): string | undefined {
  const ofShards = shards[0]?.options ?? {};
  const limit = values['fail-on'] ?? (ofShards['--fail-on'] as FailOn | undefined);
  return decideRun(report, {
    thresholdsAt: limit ? () => [limit] : thresholdsIn(shards),
    failOnUnknown: values['fail-on-unknown'] ?? '--fail-on-unknown' in ofShards,
    touched: touchedIn(shards),
  }).failure;
}
