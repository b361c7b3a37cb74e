import { existsSync } from 'node:fs';
import { type Named, entryOf, pruned } from '../../engine/policy/baseline.js';
import { baselineText } from '../../report/compare/baseline-text.js';
import { isNeverHidden } from '../../engine/policy/suppress.js';
import { fingerprintsOf } from '../../engine/judge/findings/fingerprint.js';
import { plural } from '../../model/list.js';
import { didYouMean } from '../../source/nearest.js';
import { quoted } from '../arguments.js';
import { CommandError, type Values } from '../command.js';
import { baselinePath, loadBaselines } from '../../project/config/baselines.js';
import { isAtLeast } from '../../engine/policy/fail-on.js';
import { type Analysis, type AnalysisHooks, analyzeProject } from '../../project/analyze.js';
import { prepareLint } from '../../project/gitops/gitops.js';
import { isManifestRule } from '../../engine/policy/project-policy.js';
import { writeOutput, note, printRuleProblems } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { baselineScope } from '../../project/config/baseline-scope.js';
import { isLocked } from '../../engine/policy/apply-policy.js';
import { optionsOf } from '../flags/options.js';
import '../../plugins/registry/all.js';

const ACTIONS = ['write', 'prune'];

/** `write` accepts the current findings. `prune` removes resolved ones and lowers improved figures, and never adds any. */
export async function run([action = '', ...paths]: readonly string[], values: Values): Promise<number> {
  if (!ACTIONS.includes(action))
    throw new CommandError(
      `baseline takes write or prune, not ${quoted(action)}${didYouMean(action, ACTIONS)}`,
      'usage: premortem baseline write|prune [PATH ...]',
    );
  const options = optionsOf(values);
  const progress = terminalProgress(values.quiet ?? false);
  const analyze = (hooks: AnalysisHooks): Promise<Analysis> =>
    analyzeProject(paths, options, progress, { ...hooks, appliesBaselines: false });
  const desired = options.gitops || (action === 'write' && !paths.includes('-')) ? prepareLint(paths, options) : undefined;
  const rendered = desired && (options.gitops || desired.hasObjects) ? await analyze({ desired }) : undefined;
  // Without --gitops, only the findings about manifests are taken from them, unless there is nothing else that lint could check.
  const plain = options.gitops ? undefined : await analyze({});
  const result = rendered && (plain?.isInvalid ?? true) ? rendered : plain!;
  progress.end();
  printRuleProblems(result.ruleProblems);
  // The findings of an unreadable input are unknown, so they could be neither pruned nor recorded.
  if (result.isInvalid)
    throw new CommandError('an input could not be read, so the baseline was not changed', 'run premortem lint for details');
  if (action === 'prune') return prune(result, paths, values);
  const manifests = rendered && rendered !== result ? named(rendered).filter(({ finding }) => isManifestRule(finding.rule)) : [];
  return write(result, [...named(result), ...manifests], values);
}

function write(result: Analysis, all: readonly Named[], values: Values): number {
  const by = new Map<string, Named[]>();
  const left = [];
  for (const one of all) {
    const { rule, severity, evidence } = one.finding;
    const settings = result.configuration.of(evidence[0].place.file);
    if (isNeverHidden(rule) || isLocked(settings, rule)) {
      left.push(one);
      continue;
    }
    // Informational findings that cannot fail the run need no entry.
    if (severity === 'info' && !isAtLeast(severity, settings.failOn)) continue;
    const file = baselinePath(settings);
    by.set(file, [...(by.get(file) ?? []), one]);
  }
  const there = [...by.keys()].find((file) => existsSync(file));
  if (there !== undefined)
    throw new CommandError(
      `${there} already exists, and a baseline can only shrink: premortem baseline prune removes resolved findings`,
      'to start over, delete it first',
    );
  for (const [file, findings] of by) {
    writeOutput(baselineText(findings.map((one) => entryOf(one, result.report.timelines))), file);
    if (!values.quiet) note(`wrote ${file}: ${plural(findings.length, 'finding')} accepted as long as they do not get worse`);
  }
  if (by.size === 0 && !values.quiet) note('there is nothing to accept');
  if (left.length > 0 && !values.quiet)
    note(`not accepted, because they cannot be suppressed: ${[...new Set(left.map(({ finding }) => finding.rule))].join(', ')}`);
  return 0;
}

function prune(result: Analysis, paths: readonly string[], values: Values): number {
  const { by, problems } = loadBaselines(result.configuration.all());
  if (problems.length > 0) throw new CommandError('the baseline cannot be read', 'run premortem lint for details');
  if (by.size === 0) throw new CommandError('there is no baseline', 'create one with premortem baseline write');
  const all = named(result);
  for (const [file, baseline] of by) {
    const own = all.filter(({ finding: { evidence } }) => baselinePath(result.configuration.of(evidence[0].place.file)) === file);
    const isInScope = baselineScope(file, result, paths, optionsOf(values));
    const isChecked: typeof isInScope = (entry) => isInScope(entry) && (values.gitops === true || !isManifestRule(entry.rule));
    const kept = pruned(baseline, own, result.report.timelines, isChecked);
    const apart = baseline.findings.filter((entry) => !isChecked(entry)).length;
    writeOutput(baselineText(kept), file);
    if (values.quiet) continue;
    const left = apart === 0 ? '' : `, ${apart} of them unchanged because not all of their inputs were checked`;
    note(`${file}: ${plural(baseline.findings.length - kept.length, 'finding')} removed, ${kept.length} left${left}`);
  }
  return 0;
}

/** The findings that are not suppressed, with their fingerprints. */
function named({ report }: Analysis): Named[] {
  const names = fingerprintsOf(report).findings;
  return report.findings.map((finding, i) => ({ finding, name: names[i]! }));
}
