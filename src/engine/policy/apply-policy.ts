import type { Findings } from '../decision/decide.js';
import { declaredMeaning } from '../decision/meaning.js';
import { tolerate, type Tolerations } from '../decision/tolerate.js';
import { compareFindings, summarize, orderFindings } from '../judge/findings/order.js';
import { compareText } from '../../model/compare-text.js';
import type { Inventory } from '../../model/inventory.js';
import { COMMANDS_PLAN } from '../../model/plan.js';
import type { Report } from '../../model/report.js';
import type { Toleration } from '../../model/toleration.js';
import { problem } from '../../input/read/explain/problem.js';
import { isNeverHidden, suppress } from './suppress.js';
import { accept, type Accepted, type Baseline, entryPlace } from './baseline.js';
import { type Finding, SEVERITY_RANK } from '../../model/finding.js';
import { list } from '../../model/list.js';
import { samePlace } from '../../model/place.js';
import { matches, type Suppressed, type Suppression } from '../../model/suppression.js';
import { fingerprints, fingerprintsOf } from '../judge/findings/fingerprint.js';
import { matchesPath } from '../../source/paths.js';
import type { Baselines, Configuration, Settings } from './settings.js';
import { isAbout } from '../decision/doubt-scope.js';
import { type MaskedLines, withDoubtPolicy } from './doubts.js';
import { type ThresholdsAt, needsCleanVerdict } from './thresholds.js';

/** Everything that decides which findings are reported, and with which severity. */
export interface Policy extends MaskedLines {
  readonly configuration: Configuration;
  /** The ignore comments in the documents. */
  readonly comments: readonly Suppression[];
  /** False with `--no-ignores`. */
  readonly ignores: boolean;
  readonly today: string;
  readonly baselines: Baselines | undefined;
  /** The folder of a custom rule. Undefined for a built-in one. */
  readonly folderOfRule: (rule: string) => string | undefined;
  /** Whether this run checked everything that a suppression could match. */
  readonly isFullyChecked: (suppression: Suppression) => boolean;
  /** `--fail-on-doubt` was given. */
  readonly failOnDoubt?: boolean | undefined;
  readonly thresholdsAt: ThresholdsAt;
  /** Those of `--tolerate`. */
  readonly tolerations: readonly Toleration[];
}

/** The tolerations for the findings in a file. A lock overrides all of them. */
export function tolerationsFor(
  inventory: Inventory,
  settings: Settings,
  { tolerations, ignores, today }: Pick<Policy, 'tolerations' | 'ignores' | 'today'>,
): Tolerations {
  const configured = ignores ? settings.tolerations.filter(({ until = today }) => until >= today) : [];
  return { inventory, listed: [...configured, ...tolerations], readsAnnotations: ignores };
}

/** What a report is about. `inventories` has the cluster of each timeline. */
export interface Simulated {
  readonly inventories: readonly Inventory[];
  /** The command wrote the plans itself, so a baseline also accepts what it accepts for `--run`. */
  readonly isGenerated: boolean;
}

/** Applies the configuration to a report: adds problems of files, drops disabled rules, sets severities, applies tolerations and separates accepted findings. */
export function applyPolicy(
  report: Pick<Report, 'findings' | 'timelines'>,
  problems: readonly Finding[],
  policy: Policy,
  simulated: Simulated,
): Findings {
  const { configuration, locate, today, folderOfRule, isFullyChecked } = policy;
  const settingsOf = (file: string) => configuration.of(file);
  const enabled: Finding[] = [];
  const disabledFindings: Suppressed[] = [];
  // An unreadable file is reported once with its reason, and not again as a missing inventory.
  const unread = problems.filter(({ rule }) => rule === 'input/file').map(({ evidence }) => evidence[0].place);
  const isAlreadyReported = ({ rule, evidence }: Finding) =>
    rule === 'input/reference' && unread.some((place) => samePlace(place, evidence[0].place));
  function withTolerations(finding: Finding, settings: Settings): Finding {
    if (!finding.impacts && !finding.harms && !finding.doubt) return finding;
    if (isLocked(settings, finding.rule)) return { ...finding, isLocked: true };
    const index = report.timelines.findIndex((timeline) => isAbout(timeline, finding));
    if (index < 0) return finding;
    return tolerate(finding, report.timelines[index]!, tolerationsFor(simulated.inventories[index]!, settings, policy));
  }
  for (const { causeOf: _, ...finding } of [...report.findings.filter((one) => !isAlreadyReported(one)), ...problems]) {
    const settings = settingsOf(finding.evidence[0].place.file);
    const folder = folderOfRule(finding.rule);
    if (folder !== undefined && !settings.rules.includes(folder)) continue;
    const disabled = disabledBy(settings, finding.rule);
    const severity = configuredSeverity(finding, settings);
    const graded = withTolerations(severity === finding.severity ? finding : { ...finding, severity, ruled: finding.severity }, settings);
    // The commands that write their own plans go by the result `unknown`.
    const isStrict = needsCleanVerdict(finding, report.timelines, policy.thresholdsAt);
    const failsOnDoubt = !simulated.isGenerated && (isStrict || policy.failOnDoubt === true || settings.failOnDoubt === true);
    const result = withDoubtPolicy(graded, { timelines: report.timelines, sources: policy, fails: failsOnDoubt });
    const mustStay = isNeverHidden(finding.rule) || (failsOnDoubt && result.doubt && result.doubtId);
    if (disabled && !mustStay)
      disabledFindings.push({ finding: { ...finding, ...(result.doubtId && { doubtId: result.doubtId }) }, suppression: disabled });
    else enabled.push(isStrict && !declaredMeaning(result) ? { ...result, meaning: 'harm' } : result);
  }
  const configured = [...new Set(configuration.all().flatMap(({ ignores }) => ignores))];
  const { kept, suppressed, about } = suppress(enabled, policy.ignores ? [...policy.comments, ...configured] : [], {
    locate,
    today,
    lockOf: (rule, file) => lockOf(settingsOf(file), rule),
    holdsFor: (one, file) =>
      settingsOf(file).ignores.includes(one) &&
      (one.paths === undefined || one.paths.some((path) => matchesPath(configuration.pathOf(file), path))),
    isFullyChecked,
  });
  const baselined = applyBaselines(kept, [...disabledFindings, ...suppressed], report, policy, simulated.isGenerated);
  const findings = orderFindings([...baselined.kept, ...about, ...baselined.about], report.timelines);
  return { findings, suppressed: sortSuppressed([...disabledFindings, ...suppressed, ...baselined.suppressed]) };
}

/** A report with the findings that the policy has left, and their counts. */
export const withFindings = (report: Report, { findings, suppressed }: Findings): Report => ({
  ...report,
  findings,
  suppressed,
  summary: { ...report.summary, ...summarize(findings), suppressed: suppressed.length },
});

/** Sorts suppressed findings by finding, and then by suppression. */
export function sortSuppressed(all: readonly Suppressed[]): Suppressed[] {
  const key = ({ suppression: { by, place } }: Suppressed) => JSON.stringify([by, place.file, place.pointer]);
  return all.toSorted((a, b) => compareFindings(a.finding, b.finding) || compareText(key(a), key(b)));
}

/** A finding of a generated plan as `--run` has it, whose steps have no names. */
const asFindingOfCommands = (finding: Finding): Finding => (finding.plan ? { ...finding, plan: COMMANDS_PLAN, steps: [] } : finding);

/** Separates the findings that baselines accept from new or worse ones. `about` reports outdated baseline entries. */
function applyBaselines(
  findings: readonly Finding[],
  suppressed: readonly Suppressed[],
  { timelines }: Pick<Report, 'timelines'>,
  { baselines, configuration, ignores, isFullyChecked }: Policy,
  isGenerated: boolean,
): { readonly kept: readonly Finding[]; readonly suppressed: readonly Suppressed[]; readonly about: readonly Finding[] } {
  if (!baselines || baselines.by.size === 0 || !ignores) return { kept: findings, suppressed: [], about: [] };
  const ordered = orderFindings(findings, timelines);
  const names = fingerprintsOf({ findings: ordered, suppressed }).findings;
  const aliases = isGenerated ? fingerprints(ordered.map(asFindingOfCommands)) : [];
  const named = ordered.map(({ causeOf: _, ...finding }, i) => ({ finding, name: names[i]!, alias: aliases[i] }));
  const kept: Finding[] = [];
  const accepted: Suppressed[] = [];
  const about: Finding[] = [];
  const baselineOf = (finding: Finding) => {
    const settings = configuration.of(finding.evidence[0].place.file);
    return isNeverHidden(finding.rule) || isLocked(settings, finding.rule) ? undefined : baselines.by.get(baselines.pathOf(settings));
  };
  kept.push(...named.filter(({ finding }) => baselineOf(finding) === undefined).map(({ finding }) => finding));
  for (const baseline of baselines.by.values()) {
    const own = named.filter(({ finding }) => baselineOf(finding) === baseline);
    const result = accept(own, baseline, timelines);
    kept.push(...result.kept);
    accepted.push(...result.suppressed);
    const unused = baseline.findings.flatMap(({ rule }, index) =>
      !result.met.has(index) && isFullyChecked({ by: 'baseline', rules: [rule], place: entryPlace(baseline, index) }) ? [index] : [],
    );
    about.push(...unusedEntries(baseline, unused), ...looseEntries(baseline, result.loose));
  }
  return { kept, suppressed: accepted, about };
}

/** One finding for all baseline entries that match nothing. */
function unusedEntries(baseline: Baseline, unused: readonly number[]): Finding[] {
  const what =
    unused.length === 1
      ? `an accepted finding of ${rulesAt(baseline, unused)} no longer occurs: premortem baseline prune removes it`
      : `${unused.length} accepted findings no longer occur (${rulesAt(baseline, unused)}): premortem baseline prune removes them`;
  return unused.slice(0, 1).map((first) => problem('suppression/unused', entryPlace(baseline, first), what, 'unused', 'warning'));
}

/** Entries of a baseline that accept more than is found, as one finding. */
function looseEntries(baseline: Baseline, loose: Accepted['loose']): Finding[] {
  const [first, ...rest] = loose.map(({ index }) => index);
  if (first === undefined) return [];
  const more = rest.length === 0 ? '' : `, and of ${rest.length} more (${rulesAt(baseline, rest)})`;
  const what = `the baseline accepts more of ${rulesAt(baseline, [first])} than is found (${loose[0]!.how.join('; ')})${more}: premortem baseline prune lowers it`;
  return [problem('suppression/loose', entryPlace(baseline, first), what, 'exceeds the current finding', 'info')];
}

const MAX_LISTED_RULES = 3;

function rulesAt({ findings }: Baseline, entries: readonly number[]): string {
  const rules = [...new Set(entries.map((index) => findings[index]!.rule))];
  return list(
    rules.length <= MAX_LISTED_RULES ? rules : [...rules.slice(0, MAX_LISTED_RULES), `${rules.length - MAX_LISTED_RULES} more rules`],
  );
}

/** The entry of `disable` that switches a rule off; a locked one stays on. */
export function disabledBy(settings: Settings, rule: string): Suppression | undefined {
  const entry = settings.disable.findLast(({ value }) => matches(value, rule));
  if (!entry || lockOf(settings, rule)) return undefined;
  return { by: 'config', rules: [entry.value], reason: 'disabled in the configuration', disabled: true, place: entry.place };
}

/** Whether nothing may suppress a rule. */
export const isLocked = (settings: Settings, rule: string): boolean => lockOf(settings, rule) !== undefined;

const lockOf = ({ locked }: Settings, rule: string) => locked.find(({ value }) => matches(value.rule, rule))?.place;

/** The severity from the nearest configuration, a rule's own before its area's. Only the locking configuration can lower a locked rule. */
export function configuredSeverity(
  { rule, severity }: Pick<Finding, 'rule' | 'severity'>,
  { severity: entries, locked }: Settings,
): Finding['severity'] {
  if (isNeverHidden(rule)) return severity;
  const locks = locked.filter(({ value }) => matches(value.rule, rule));
  const matching = entries.filter(({ value }) => matches(value.rule, rule));
  const allowed = matching.filter(
    ({ value, place }) =>
      SEVERITY_RANK[value.severity] >= SEVERITY_RANK[severity] || locks.every((lock) => lock.value.builtOn.has(place.file)),
  );
  const winner = allowed.findLast(({ value, place }) => value.rule === rule && place.file === allowed.at(-1)!.place.file) ?? allowed.at(-1);
  return winner?.value.severity ?? severity;
}
