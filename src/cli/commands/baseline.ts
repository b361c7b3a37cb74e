import { existsSync } from 'node:fs';
import { type Named, entryOf, pruned } from '../../engine/policy/baseline.js';
import { isNeverHidden, isLocked } from '../../engine/policy/rule-settings.js';
import { isAtLeast } from '../../engine/policy/thresholds.js';
import { baselineText } from '../../report/compare/baseline-text.js';
import { fingerprintsOf } from '../../engine/judge/findings/fingerprint.js';
import { cachingParser, type Parser } from '../../gitops/parser.js';
import { plural } from '../../model/list.js';
import { didYouMean } from '../../source/nearest.js';
import { quoted } from '../../model/command-error.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { useEncodings } from '../../project/config/encodings.js';
import { baselinePath, loadBaselines } from '../../project/config/baselines.js';
import { type Analysis, type AnalysisHooks, analyzeProject } from '../../project/analyze.js';
import { prepareLint } from '../../project/gitops/gitops.js';
import { isManifestRule } from '../../engine/policy/rule-settings.js';
import { type Output, writeOutputs, note, printRuleProblems } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { baselineScope } from '../../project/config/baseline-scope.js';
import { optionsOf } from '../flags/options.js';
import '../../plugins/registry/all.js';
import type { Settings } from '../../engine/policy/settings.js';
import { isDerived } from '../../model/mistake.js';

const ACTIONS = ['write', 'prune'];

/** `write` accepts the current findings. `prune` removes resolved ones and lowers improved figures, and never adds any. */
export async function run([action = '', ...paths]: readonly string[], values: Values): Promise<number> {
  useEncodings(values);
  if (!ACTIONS.includes(action))
    throw new CommandError(
      `baseline takes write or prune, not ${quoted(action)}${didYouMean(action, ACTIONS)}`,
      'usage: premortem baseline write|prune [PATH ...]',
    );
  const parse = cachingParser();
  const { analysis, ofManifests } = await analyzeWithoutBaselines(paths, values, action === 'write', parse);
  printRuleProblems(analysis.ruleProblems);
  // The findings of an unreadable input are unknown, so they could be neither pruned nor recorded.
  if (analysis.isInvalid)
    throw new CommandError('an input could not be read, so the baseline was not changed', 'run premortem lint for details');

  if (action === 'prune') prune(analysis, paths, values, parse);
  else write(analysis, [...named(analysis), ...ofManifests], values);
  return 0;
}

interface CurrentFindings {
  readonly analysis: Analysis;
  /** The findings about manifests that the analysis lacks. */
  readonly ofManifests: readonly Named[];
}

/** Without `--gitops`, the manifests supply only their own findings, unless there is nothing else that `lint` could check. */
async function analyzeWithoutBaselines(
  paths: readonly string[],
  values: Values,
  wantsManifests: boolean,
  parse: Parser,
): Promise<CurrentFindings> {
  const options = optionsOf(values);
  const progress = terminalProgress(values.quiet ?? false);
  const analyze = (desired: AnalysisHooks['desired']): Promise<Analysis> =>
    analyzeProject(paths, options, progress, {
      desired,
      parse,
      appliesBaselines: false,
      mitigations: false,
      diagnoses: 'of-files',
    }).finally(progress.end);
  if (options.gitops) return { analysis: await analyze(prepareLint(paths, options, undefined, parse)), ofManifests: [] };

  const desired = wantsManifests && !paths.includes('-') ? prepareLint(paths, options, undefined, parse) : undefined;
  const rendered = desired?.hasObjects ? await analyze(desired) : undefined;
  const plain = await analyze(undefined);
  if (!rendered || plain.isInvalid) return { analysis: rendered ?? plain, ofManifests: [] };
  return { analysis: plain, ofManifests: named(rendered).filter(({ finding }) => isManifestRule(finding.rule)) };
}

function write({ configuration, report }: Analysis, all: readonly Named[], values: Values): void {
  const settingsOf = ({ finding }: Named): Settings => configuration.of(finding.evidence[0].place.file);
  const isSuppressible = (one: Named): boolean => !isNeverHidden(one.finding.rule) && !isLocked(settingsOf(one), one.finding.rule);
  const needsEntry = (one: Named): boolean => one.finding.severity !== 'info' || isAtLeast('info', settingsOf(one).failOn);
  const byFile = Map.groupBy(all.filter(isSuppressible).filter(needsEntry), (one) => baselinePath(settingsOf(one)));

  const existing = [...byFile.keys()].find((file) => existsSync(file));
  if (existing !== undefined)
    throw new CommandError(
      `${existing} already exists, and a baseline can only shrink: premortem baseline prune removes resolved findings`,
      'to start over, delete it first',
    );
  const textOf = (findings: readonly Named[]): string => baselineText(findings.map((one) => entryOf(one, report.timelines)));
  writeOutputs([...byFile].map(([file, findings]) => ({ text: textOf(findings), file })));

  if (values.quiet) return;
  for (const [file, findings] of byFile)
    note(`wrote ${file}: ${plural(findings.length, 'finding')} accepted as long as they do not get worse`);
  if (byFile.size === 0) note('there is nothing to accept');
  const refusedRules = new Set(all.filter((one) => !isSuppressible(one)).map(({ finding }) => finding.rule));
  if (refusedRules.size > 0) note(`not accepted, because they cannot be suppressed: ${[...refusedRules].join(', ')}`);
}

function prune(result: Analysis, paths: readonly string[], values: Values, parse: Parser): void {
  const { by, problems } = loadBaselines(result.configuration.all());
  if (problems.length > 0) throw new CommandError('the baseline cannot be read', 'run premortem lint for details');
  if (by.size === 0) throw new CommandError('there is no baseline', 'create one with premortem baseline write');
  const all = named(result);
  const outputs: Output[] = [];
  const notes: string[] = [];
  for (const [file, baseline] of by) {
    const own = all.filter(({ finding: { evidence } }) => baselinePath(result.configuration.of(evidence[0].place.file)) === file);
    const isInScope = baselineScope(file, result, paths, optionsOf(values), parse);
    const isChecked: typeof isInScope = (entry) => isInScope(entry) && (values.gitops === true || !isManifestRule(entry.rule));
    const kept = pruned(baseline, own, result.report.timelines, isChecked);
    const apart = baseline.findings.filter((entry) => !isChecked(entry)).length;
    outputs.push({ text: baselineText(kept), file });
    const left = apart === 0 ? '' : `, ${apart} of them unchanged because not all of their inputs were checked`;
    notes.push(`${file}: ${plural(baseline.findings.length - kept.length, 'finding')} removed, ${kept.length} left${left}`);
  }
  writeOutputs(outputs);
  if (!values.quiet) for (const text of notes) note(text);
}

/** The findings that are not suppressed, with their fingerprints. A mistake that only stands for its harms needs no entry. */
function named({ report }: Analysis): Named[] {
  const names = fingerprintsOf(report).findings;
  return report.findings.map((finding, i) => ({ finding, name: names[i]! })).filter(({ finding }) => !isDerived(finding));
}
