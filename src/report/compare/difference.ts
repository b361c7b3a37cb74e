import { isBlock } from '../../advice/hidden-harms/behind-block.js';
import { meaningOf } from '../../engine/decision/meaning.js';
import { howConcernsGrew } from '../../engine/policy/bounds.js';
import { type ReportedFinding, type Severity, SEVERITY_RANK, openConcerns } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import { isDerived } from '../../model/mistake.js';
import type { Plan } from '../../model/plan.js';
import type { Report } from '../../model/report.js';
import type { Suppression } from '../../model/suppression.js';
import { plural, firstOf } from '../../model/list.js';
import { type InventoryChange, inventoryChanges, planChanges } from './input-changes.js';
import { type Found, pair } from './pairs.js';
import { isDisambiguatedName, renamedClusters, renamedPlans, renamedTargets, renamedWithin, withRenames } from './renames.js';
import { growth, impactsOf, outweighed, shrinking, sizeOf } from '../../engine/policy/impact-size.js';

/** One side of a comparison. */
export interface Side {
  readonly report: Report;
  readonly simulated: readonly { readonly written: Plan; readonly inventory: Inventory }[];
  /** Files that are unreadable, invalid or refer to missing objects, with the reason. Their plans and inventories cannot be compared. */
  readonly unread: ReadonlyMap<string, string | undefined>;
  /** Whether this side declares the suppression, whether or not it matches a finding. */
  readonly declares: (suppression: Suppression) => boolean;
  /** Why this side does not simulate a plan and cluster that the other side does. */
  readonly lacks: (simulated: Side['simulated'][number]) => NonNullable<Difference['lacks']>;
}

/** A finding whose severity, count or impact differs between the sides. */
export interface SeverityChange {
  readonly before: ReportedFinding;
  readonly after: ReportedFinding;
  /** Clauses that describe the differences. */
  readonly how: readonly string[];
}

/** A finding that is suppressed or downgraded after the change, and that is new, worse or was reported before. */
export interface Acceptance {
  /** Absent if the finding is new. */
  readonly before?: ReportedFinding;
  readonly after: ReportedFinding;
  /** Absent if the configuration lowers its severity instead. */
  readonly suppression?: Suppression;
  /** Clauses that describe how it got worse. */
  readonly how: readonly string[];
  /** The suppression existed before the change. */
  readonly known: boolean;
}

/** The effect of a change on one plan and cluster, or on findings that belong to neither. */
export interface Difference {
  readonly plan?: string;
  readonly cluster?: string;
  /** The edits to the plan and inventory, as clauses that begin with a verb. */
  readonly changes: readonly string[];
  /** Those of `changes` that describe the inventory. */
  readonly inventoryChanges?: readonly InventoryChange[];
  readonly fresh: readonly ReportedFinding[];
  readonly gone: readonly ReportedFinding[];
  readonly worse: readonly SeverityChange[];
  readonly better: readonly SeverityChange[];
  readonly accepted: readonly Acceptance[];
  /** Findings that disappeared or shrank only because the change removed facts that they depend on, or blocks the plan. */
  readonly lost: readonly ReportedFinding[];
  /** The change adds a drain or a wait that the plan never gets past. */
  readonly isBlocked?: true;
  /** Findings that are no longer suppressed and have not got worse. */
  readonly open: readonly ReportedFinding[];
  /** If the change edits the plan: its open findings that are neither new nor worse. */
  readonly unresolved?: readonly ReportedFinding[];
  /** The number of unchanged findings. */
  readonly same: number;
  /** Set if only one side simulates this plan and cluster. */
  readonly only?: 'before' | 'after';
  /**
   * Why it is no longer simulated: the plan was deleted, it no longer targets this cluster, or the cluster's facts were removed. In the
   * last case, no finding counts as gone.
   */
  readonly lacks?: 'plan' | 'pair' | 'facts';
  /** The side that could not read the plan or inventory. If that is `after`, no finding counts as gone or better. */
  readonly unread?: 'before' | 'after';
}

interface About {
  readonly plan?: string;
  readonly cluster?: string;
}

const keyOf = ({ plan, cluster }: About): string => JSON.stringify([plan ?? null, cluster ?? null]);

/**
 * Compares two reports by plan and cluster, in the order of `after`, followed by those only in `before`. Moved lines, renamed files and
 * reworded figures are not differences. Predictions are compared even if they are suppressed.
 */
export function differencesOf(before: Side, after: Side): Difference[] {
  const plans = renamedPlans(
    before.simulated.map(({ written }) => written),
    after.simulated.map(({ written }) => written),
  );
  const rename = (plan: string) => plans.get(plan) ?? plan;
  const clusters = renamedClusters(
    before.simulated.map(({ inventory }) => inventory),
    after.simulated.map(({ inventory }) => inventory),
  );
  const renameCluster = (cluster: string) => clusters.get(cluster) ?? cluster;
  const named = (finding: ReportedFinding) => ({
    ...finding,
    ...(finding.plan !== undefined && { plan: rename(finding.plan) }),
    ...(finding.cluster !== undefined && { cluster: renameCluster(finding.cluster) }),
  });
  const old = foundIn(before.report).map((one) => ({ ...one, finding: named(one.finding) }));
  const now = foundIn(after.report);
  const was = {
    ...before.report,
    timelines: before.report.timelines.map((one) => ({ ...one, plan: rename(one.plan), cluster: renameCluster(one.cluster) })),
  };
  const keys = new Map<string, About>();
  for (const { plan, cluster } of [...after.report.timelines, ...was.timelines]) keys.set(keyOf({ plan, cluster }), { plan, cluster });
  for (const { finding } of [...now, ...old]) keys.set(keyOf(finding), aboutOf(finding));
  return [...keys].map(([key, about]): Difference => {
    const x = before.simulated.find(
      ({ written, inventory }) => keyOf({ plan: rename(written.name), cluster: renameCluster(inventory.name) }) === key,
    );
    const y = after.simulated.find(({ written, inventory }) => keyOf({ plan: written.name, cluster: inventory.name }) === key);
    const own = ({ finding }: Found) => keyOf(finding) === key;
    const renames = x && y ? renamedWithin(x.inventory, y.inventory) : new Map<string, string>();
    const pairs = pair(
      { found: old.filter(own), timelines: was.timelines },
      { found: now.filter(own), timelines: after.report.timelines },
      renames,
    );
    const unread = unreadOf(x, y, before, after);
    const changes = classify(pairs, was, after.report, before.declares, renamedTargets(renames));
    const whole = x && y && unread === undefined;
    const lacks = x && !y && !unread ? after.lacks(x) : undefined;
    return {
      ...about,
      ...(whole ? changesOf(x, y, renames) : { changes: [] }),
      ...changes,
      lost: [],
      ...(hasNewBlock(about, was, after.report) && behindBlock(changes)),
      ...(unread === 'after' && { gone: [], better: [] }),
      ...(lacks && { lacks }),
      ...(lacks === 'facts' && { gone: [], lost: changes.gone.filter(({ rule }) => rule !== 'input/unknown') }),
      ...(unread ? { unread } : x && !y ? { only: 'before' as const } : y && !x ? { only: 'after' as const } : {}),
    };
  });
}

/** The drains and waits that a plan never gets past. */
function blocksOf(about: About, { timelines }: Report): string[] {
  const timeline = timelines.find((one) => keyOf(one) === keyOf(about));
  const drains = (timeline?.impacts ?? []).filter(isBlock).map(({ kind, target }) => `${kind} ${target}`);
  return timeline?.stuck && timeline.stuck.certainty !== 'possible' ? [...drains, `wait ${timeline.stuck.gate}`] : drains;
}

function hasNewBlock(about: About, was: Report, is: Report): boolean {
  const known = blocksOf(about, was);
  return blocksOf(about, is).some((block) => !known.includes(block));
}

/** A harm that a blocked plan no longer reaches is not fixed. */
function behindBlock({ gone, better }: Pick<Difference, 'gone' | 'better'>): Pick<Difference, 'gone' | 'better' | 'lost' | 'isBlocked'> {
  const isHarm = (finding: ReportedFinding): boolean => meaningOf(finding) === 'harm' && !finding.doubt && finding.rule !== 'input/unknown';
  return {
    gone: gone.filter((finding) => !isHarm(finding)),
    better: better.filter(({ before }) => !isHarm(before)),
    lost: [...gone, ...better.map(({ before }) => before)].filter(isHarm),
    isBlocked: true,
  };
}

const aboutOf = ({ plan, cluster }: ReportedFinding): About => ({
  ...(plan !== undefined && { plan }),
  ...(cluster !== undefined && { cluster }),
});

/** All findings, the unsuppressed ones first. */
const foundIn = ({ findings, suppressed }: Report): Found[] => [...findings.map((finding) => ({ finding })), ...suppressed];

type Simulated = Side['simulated'][number] | undefined;

/** The edits to a plan and its cluster: renames first, then the other changes under the new names. */
function changesOf(
  x: NonNullable<Simulated>,
  y: NonNullable<Simulated>,
  renames: ReadonlyMap<string, string>,
): Pick<Difference, 'changes' | 'inventoryChanges'> {
  const all = [...(x.inventory.name === y.inventory.name ? [] : [[x.inventory.name, y.inventory.name] as const]), ...renames];
  const names = new Map(all);
  const plan = x.written.name === y.written.name ? [] : [[x.written.name, y.written.name] as const];
  const renamed = [...plan, ...all].filter(([old, now]) => !isDisambiguatedName(old, now));
  const facts = inventoryChanges(withRenames(x.inventory, names), y.inventory);
  const changes = [
    ...renamed.map(([old, now]) => `renames ${old} to ${now}`),
    ...planChanges(withRenames(x.written, names), y.written),
    ...facts.map(({ clause }) => clause),
  ];
  return { changes, ...(facts.length > 0 && { inventoryChanges: facts }) };
}

/**
 * The side that could not read the plan or its inventory. A plan missing on one side may be in any file that only that side failed to read.
 */
function unreadOf(x: Simulated, y: Simulated, before: Side, after: Side): Difference['unread'] {
  const misses = (mine: Simulated, theirs: Simulated, { unread }: Side, other: Side) =>
    mine !== undefined &&
    (mine.inventory.files.some((file) => unread.has(file)) ||
      (theirs === undefined && (unread.has(mine.written.at.file) || [...unread.keys()].some((file) => !other.unread.has(file)))));
  if (misses(x, y, after, before)) return 'after';
  return misses(y, x, before, after) ? 'before' : undefined;
}

/** Classifies what became of each finding. */
function classify(
  { both, gone, fresh, parts }: ReturnType<typeof pair>,
  was: Report,
  is: Report,
  wasDeclared: Side['declares'],
  targets: ReadonlyMap<string, string>,
): Pick<Difference, 'fresh' | 'gone' | 'worse' | 'better' | 'accepted' | 'open' | 'same'> {
  const result = {
    fresh: [] as ReportedFinding[],
    gone: gone.filter(isWorthReporting).map(({ finding }) => finding),
    worse: [] as SeverityChange[],
    better: [] as SeverityChange[],
    accepted: [] as Acceptance[],
    open: [] as ReportedFinding[],
    same: 0,
  };
  for (const one of fresh) {
    const { finding: after, suppression } = one;
    if (!suppression) result.fresh.push(after);
    else if (isWorthReporting(one) || !wasDeclared(suppression))
      result.accepted.push({ after, suppression, how: [], known: wasDeclared(suppression) });
  }
  for (const [{ finding: before }, , { finding: after, suppression }] of parts)
    result.accepted.push({ before, after, ...(suppression && { suppression }), how: [], known: false });
  for (const [one, other] of both) {
    const [before, after] = [one.finding, other.finding];
    const suppressedParts = parts.filter(([, rest]) => rest === other).reduce((sum, [, , { finding }]) => sum + (finding.count ?? 1), 0);
    const { worse, better } = shiftOf(before, after, was, is, suppressedParts, targets);
    const { suppression } = other;
    if (suppression && !one.suppression) result.accepted.push({ before, after, suppression, how: worse, known: false });
    else if (!suppression && isLoweredHere(before, after)) result.accepted.push({ before, after, how: worse, known: false });
    else if (suppression && !isWorthReporting(other)) continue;
    // An info that became an outage counts as new, and an outage that became an info counts as gone.
    else if (!suppression && isOutageVersusInfo(after, before)) result.fresh.push(after);
    else if (isOutageVersusInfo(before, after)) result.gone.push(before);
    else if (suppression && one.suppression && isProlonged(one.suppression, suppression))
      result.accepted.push({ before, after, suppression, how: worse, known: false });
    else if (worse.length > 0 && suppression) result.accepted.push({ before, after, suppression, how: worse, known: true });
    else if (worse.length > 0) result.worse.push({ before, after, how: worse });
    else if (one.suppression && !suppression) result.open.push(after);
    else if (better.length > 0) result.better.push({ before, after, how: better });
    else if (!suppression) result.same++;
  }
  // A mistake has the severity of its open harms, so it changes with their acceptances although its line stays.
  if (result.accepted.length > 0) result.gone = result.gone.filter((finding) => !isDerived(finding));
  if (result.open.length > 0) result.worse = result.worse.filter(({ after }) => !isDerived(after));
  return result;
}

/** Whether a suppression's expiry date was extended or removed. */
const isProlonged = ({ until: old }: Suppression, { until }: Suppression): boolean =>
  old !== undefined && (until === undefined || until > old);

/** Findings of a disabled rule are not worth reporting, unless they are predicted outages. */
const isWorthReporting = ({ finding, suppression }: Found): boolean => suppression?.disabled !== true || finding.rule.startsWith('outage/');

const isLowered = ({ severity, ruled = severity }: ReportedFinding): boolean => SEVERITY_RANK[severity] < SEVERITY_RANK[ruled];

const isLoweredHere = (before: ReportedFinding, after: ReportedFinding): boolean =>
  isLowered(after) && !(isLowered(before) && SEVERITY_RANK[before.severity] <= SEVERITY_RANK[after.severity]);

/** A finding's severity before the configuration lowered it. */
export const originalSeverity = ({ severity, ruled = severity }: ReportedFinding): Severity =>
  SEVERITY_RANK[ruled] > SEVERITY_RANK[severity] ? ruled : severity;

const isOutageVersusInfo = (severe: ReportedFinding, mild: ReportedFinding): boolean =>
  severe.rule.startsWith('outage/') && originalSeverity(severe) !== 'info' && originalSeverity(mild) === 'info';

/** A finding of the same size is still worse if its unknown work was edited, or if it has a victim that was not reported before. */
function otherConcerns(before: ReportedFinding, after: ReportedFinding, targets: ReadonlyMap<string, string>): string[] {
  const earlier = (before.concerns ?? []).map(({ bounds }) => bounds);
  if (after.doubt?.content) return howConcernsGrew(earlier, after.concerns ?? []);
  const reported = new Set(openConcerns(before).map(({ target }) => targets.get(target ?? '') ?? target));
  const victims = openConcerns(after).flatMap(({ target }) => (target && !reported.has(target) ? target : []));
  return victims.length > 0 && after.severity !== 'info' ? [`it now harms ${firstOf(victims, 3)}`] : [];
}

/** How a finding got worse and how it got better. `suppressedParts` counts its locations that are suppressed separately. */
function shiftOf(
  before: ReportedFinding,
  after: ReportedFinding,
  was: Report,
  is: Report,
  suppressedParts: number,
  targets: ReadonlyMap<string, string>,
) {
  const [a, b] = [sizeOf(impactsOf(before, was.timelines)), sizeOf(impactsOf(after, is.timelines))];
  const [were, are] = [originalSeverity(before), originalSeverity(after)];
  const severityDelta =
    SEVERITY_RANK[are] - SEVERITY_RANK[were] || (isLowered(before) ? SEVERITY_RANK[after.severity] - SEVERITY_RANK[before.severity] : 0);
  const grade = are === were ? `${after.severity}, was ${before.severity}` : `${are}, was ${were}`;
  const count = (after.count ?? 1) + suppressedParts;
  const places = after.rule === 'input/unknown' ? 0 : count - (before.count ?? 1);
  const where = `${plural(count, 'place')}, were ${before.count ?? 1}`;
  const grown = a && b ? growth(a, b) : [];
  const less = a !== undefined && b !== undefined && outweighed(a, b);
  const larger = [...(severityDelta > 0 ? [grade] : []), ...(places > 0 ? [where] : []), ...(less ? [] : grown)];
  return {
    worse: larger.length > 0 ? larger : otherConcerns(before, after, targets),
    better: [
      ...(severityDelta < 0 ? [grade] : []),
      ...(places < 0 ? [where] : []),
      ...(a && b ? shrinking(a, b) : []),
      ...(less ? grown : []),
    ],
  };
}
