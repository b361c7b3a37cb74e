/** Reads the entries of `ignores`, ignore comments and `disable` as acceptances. */
import { isNarrow, type Concern } from '../../../model/concern.js';
import { type ReportedFinding, placesOf, isMoreSevere } from '../../../model/finding.js';
import type { Place } from '../../../model/place.js';
import { type Suppression, matches } from '../../../model/suppression.js';
import type { Timeline } from '../../../model/timeline.js';
import { matchesPath } from '../../../source/paths.js';
import { timelinesOf } from '../../decision/doubt-scope.js';
import { extentIn, isMeantFor, howExceeded } from '../bounds.js';
import type { MaskedLines } from '../masked-lines.js';
import { excessOfScope, isInScope, type Site } from '../scope.js';
import { isNeverHidden, disabledBy } from '../rule-settings.js';
import type { Configuration } from '../settings.js';
import { planFilesOf } from '../thresholds.js';
import { type AcceptanceReader, type Acceptance, LATER_CHANGES } from './acceptance.js';
import { hasShortId, OUTDATED } from './outdated.js';

export interface IgnoreContext {
  readonly configuration: Configuration;
  readonly sources: MaskedLines;
  readonly timelines: readonly Timeline[];
  readonly siteOf: (finding: ReportedFinding) => Site;
}

/** A disabled rule gives no reason. It hides no doubt that `failsOnDoubt`, and no outage from `review-first`. */
export function disabledRules(configuration: Configuration, failsOnDoubt: (finding: ReportedFinding) => boolean): AcceptanceReader {
  return (finding) => {
    const { rule, severity, evidence, doubt, doubtId } = finding;
    const source = isNeverHidden(rule) ? undefined : disabledBy(configuration.of(evidence[0].place.file), rule);
    if (!source || (doubt && doubtId && failsOnDoubt(finding))) return [];
    return [{ source, isUnbound: doubtId !== undefined || (rule.startsWith('outage/') && severity !== 'info') }];
  };
}

function isConfiguredFor(entry: Suppression, file: string, configuration: Configuration): boolean {
  const isInPaths = entry.paths?.some((path) => matchesPath(configuration.pathOf(file), path)) ?? true;
  return isInPaths && configuration.of(file).ignores.includes(entry);
}

/** The locations of a finding that an entry reaches. A narrow entry of a plan's configuration also reaches the files of its cluster. */
function placesReached(
  entry: Suppression,
  finding: ReportedFinding,
  { configuration, sources, timelines }: IgnoreContext,
): readonly Place[] {
  const places = placesOf(finding);
  if (entry.by === 'comment') {
    const isOnLine = (place: Place): boolean => place.file === entry.place.file && sources.locate(place).line === entry.line;
    return finding.commentPlaces?.some(isOnLine) ? places : places.filter(isOnLine);
  }
  const plans = isNarrow(entry) ? planFilesOf(timelinesOf(finding, timelines)) : [];
  if (plans.some((file) => isConfiguredFor(entry, file, configuration))) return places;
  return places.filter(({ file }) => isConfiguredFor(entry, file, configuration));
}

function acceptancesOf(source: Suppression, finding: ReportedFinding, context: IgnoreContext): Acceptance[] {
  const { doubtId, concerns = [], severity, ruled = severity } = finding;
  const places = placesReached(source, finding, context);
  if (places.length === 0) return [];
  const hasBounds = isNarrow(source) || (source.downtime ?? source.share ?? source.dataLoss) !== undefined;
  if (!hasBounds) return isMoreSevere(ruled, source.severity ?? 'error') ? [] : [{ source, places, excess: LATER_CHANGES }];
  if (hasShortId(source)) return doubtId === undefined ? [] : [{ source, lapses: [OUTDATED] }];
  const ofConditions: Concern[] =
    doubtId && !finding.doubt
      ? concerns.slice(0, 1).map(({ cause, scope }) => ({ cause, scope, targets: [], bounds: { doubt: doubtId } }))
      : [];
  const meant = [...concerns, ...ofConditions].filter((concern) => isMeantFor(source, concern));
  // An entry may accept a doubt for one of its workloads.
  const isOtherWorkload = finding.doubt && source.target && !finding.subjects?.some(({ target }) => target === source.target);
  if (isOtherWorkload) return [];
  return meant.map((concern) => ({
    source,
    target: concern.target ?? source.target,
    lapses: howExceeded(source, concern),
    excess: excessOfScope(source, concern, context.siteOf(finding)),
    // The id of conditions stands for the bounds of each target.
    grants: ({ bounds }) => extentIn(source.doubt === undefined ? source : bounds),
  }));
}

export const hasReason = ({ reason = '' }: Suppression): boolean => reason.trim() !== '';

export function ignoreEntries(entries: readonly Suppression[], context: IgnoreContext): AcceptanceReader {
  const valid = entries.filter(hasReason);
  return (finding) => {
    const { rule } = finding;
    const selects = (entry: Suppression): boolean =>
      entry.rules.some((pattern) => matches(pattern, rule)) && isInScope(entry, finding, context.siteOf(finding), context.configuration);
    return isNeverHidden(rule) ? [] : valid.filter(selects).flatMap((entry) => acceptancesOf(entry, finding, context));
  };
}
