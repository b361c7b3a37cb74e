/** Splits a finding into its concerns, each with the narrowest bounds that accept it. */
import { type Bounds, type Concern, type Extent, GENERATED_PLANS, WHOLE_CLUSTER } from '../../model/concern.js';
import type { Harm } from '../../model/decision.js';
import type { ReportedFinding } from '../../model/finding.js';
import { longestOutage } from '../../model/impacts/intervals.js';
import type { Impact, Timeline } from '../../model/timeline.js';
import { type Downtime, toWholeMinutes, combineAllowances, formatDowntime } from '../../model/toleration.js';
import { definedFields } from '../../model/values.js';
import { harmsOf, ALWAYS } from '../decision/harms.js';
import { type FindingOrigin, idOfFinding } from './finding-id.js';
import { sizeOf } from './impact-size.js';

/** In steps of this many percent, so that a few more nodes do not end an acceptance. */
const SHARE_STEP = 10;

function shareOf(impacts: readonly Impact[]): Pick<Bounds, 'share'> {
  const size = sizeOf(impacts);
  if (!size) return {};
  const ofNodes = impacts.every(({ nodes }) => nodes === 0) ? 1 : size.together!;
  const percent = Math.max(1, Math.ceil(Math.round(size.fraction * ofNodes * 100) / SHARE_STEP)) * SHARE_STEP;
  return percent < 100 ? { share: `${percent}%` } : {};
}

/** The downtime in the worst scenario. A blocked drain needs no toleration, but also has a length. */
function worstDowntime(needed: Downtime | undefined, impacts: readonly Impact[]): Downtime {
  if (typeof needed === 'string') return needed;
  const longest = impacts.length === 0 ? needed : longestOutage(impacts);
  return typeof longest === 'number' ? Math.ceil(Math.max(longest, needed ?? 0) / 1000) * 1000 : 'any';
}

/** In milliseconds. The worst case moves by some seconds from one snapshot to the next. The project's own choice. */
const HEADROOM = 10_000;

const withHeadroom = (worst: Downtime): Downtime => (typeof worst === 'number' ? toWholeMinutes(worst + HEADROOM) : worst);

/** A concern without what all concerns of its finding share. */
type Part = Omit<Concern, 'cause' | 'scope'>;

function partOfTarget(target: string, harms: readonly Harm[], impacts: readonly Impact[]): Part {
  const { downtime, dataLoss, isOfNode, isEphemeral } = combineAllowances(harms.flatMap(({ needs }) => needs ?? []));
  const worst = downtime === undefined && dataLoss ? undefined : worstDowntime(downtime, impacts);
  const predicted: Extent = {
    ...(worst !== undefined && { downtime: formatDowntime(worst), ...shareOf(impacts) }),
    ...(dataLoss && { dataLoss: isEphemeral ? 'ephemeral' : 'persistent' }),
  };
  const name = target || WHOLE_CLUSTER;
  const bounds = { target: name, ...predicted, ...(worst !== undefined && { downtime: formatDowntime(withHeadroom(worst)) }) };
  return { target, targets: [name], bounds, predicted, needs: definedFields({ downtime: worst, dataLoss, isOfNode, isEphemeral }) };
}

function partsOfTargets(finding: ReportedFinding, timeline: Timeline): Part[] {
  const { severity, impacts = [] } = finding;
  const harms = harmsOf(finding, severity, timeline, ALWAYS).filter(({ kind }) => kind !== 'rule');
  const noticed = impacts.map((index) => timeline.impacts[index]!).filter(({ covered }) => !covered);
  const impactsByTarget = Map.groupBy(noticed, ({ target = '' }) => target);
  const byTarget = Map.groupBy(harms, ({ target }) => target);
  return [...byTarget].map(([target, own]) => partOfTarget(target, own, impactsByTarget.get(target) ?? []));
}

function wholeFinding(finding: ReportedFinding, origin: FindingOrigin): Part {
  const { doubt, targets = doubt?.workloads ?? [] } = finding;
  const { id, ...otherIds } = idOfFinding(finding, origin);
  return { ...otherIds, targets, bounds: doubt ? { doubt: id } : { finding: id } };
}

/** Adds the concerns to a finding, and drops the texts that its id stands for. */
export function withConcerns(
  finding: ReportedFinding,
  origin: FindingOrigin,
  where: Pick<Concern, 'scope' | 'isClusterUnidentified'>,
): ReportedFinding {
  const { rule, steps = [], doubt, ruled: severity = finding.severity } = finding;
  const ofTargets = origin.timeline && !doubt ? partsOfTargets(finding, origin.timeline) : [];
  const parts = ofTargets.length > 0 ? ofTargets : [wholeFinding(finding, origin)];
  const limit = doubt || severity === 'error' ? {} : { severity };
  // The steps around the work of a generated plan depend on the cluster.
  const position = where.scope.plan === GENERATED_PLANS ? undefined : doubt?.content?.position;
  const shared = { ...definedFields({ position }), ...limit };
  const concerns = parts.map((part) => ({ ...part, ...where, cause: { rule, steps }, bounds: { ...part.bounds, ...shared } }));
  if (!doubt?.content) return { ...finding, concerns };
  const { inWords: _words, origins: _origins, namedOrigins: _named, ...content } = doubt.content;
  return { ...finding, concerns, doubt: { ...doubt, content: { ...content, texts: [] } } };
}
