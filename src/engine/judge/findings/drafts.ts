import type { Harm } from '../../../model/decision.js';
import { type Confidence, type Evidence, type Finding, isMoreSevere, SEVERITIES, type Severity } from '../../../model/finding.js';
import { harmRank } from '../../../model/impacts/audience.js';
import { longestOf } from '../../../model/impacts/victims.js';
import { list } from '../../../model/list.js';
import type { Impact } from '../../../model/timeline.js';
import type { Place } from '../../../model/place.js';
import { memoize } from '../../../model/memoize.js';
import { withSimilar } from '../../../model/wording.js';
import type { Budget } from '../cel/evaluate.js';
import { identityTemplate } from '../identity.js';
import type { Match } from '../join.js';
import { type Bound, placeIn, type Row, type World } from '../relation.js';
import type { Rule } from '../rule/rule.js';
import { isUnknown, print, evaluationError } from '../cel/value.js';
import type { FixItem } from '../rule/fix-items.js';
import { adviceOf, fittingItems, type RecordUnknown } from './fitting-advice.js';
import { withoutFollowedAdvice } from './followed-advice.js';
import { operatorRemedies, specificRemedy } from './specific-remedies.js';
import { alsoAffected } from './outages.js';
import { targetsOf } from './targets.js';
import { addressOf } from './cause-chain.js';

/** The maximum number of locations shown for a finding. */
const MAX_EVIDENCE = 12;
const MAX_CONDITIONS = 2;

/** Maps batch ids (`workers/1#2`) to the ids of their plan steps (`workers/1`). */
export const planStepIdsOf = ({ timeline }: World): ReadonlyMap<string, string> =>
  new Map(timeline.steps.flatMap(({ id, step }) => (id === step.id ? [] : [[id, step.id] as const])));

/** Replaces batch ids with plan step ids, so that the messages of different batches are equal. */
function withoutBatchIds(message: string, rows: readonly Row[], planStepIds: ReadonlyMap<string, string>): string {
  const ids = new Set(rows.flatMap(({ steps = [] }) => steps));
  let text = message;
  for (const id of ids) {
    const whole = planStepIds.get(id);
    // `#1` is a prefix of `#10`.
    if (whole !== undefined) text = text.split(id).reduce((head, rest) => `${head}${/^\d/.test(rest) ? id : whole}${rest}`);
  }
  return text;
}

/**
 * Merges the findings for batches of one step that have the same locations. The first gives the identity, and the worst the
 * message. Outages without a target are left alone: similar ones were already grouped.
 */
export function mergeBatches(drafts: readonly Draft[], planStepIds: ReadonlyMap<string, string>, { impacts }: World['timeline']): Draft[] {
  const groups = new Map<unknown, Draft[]>();
  for (const draft of drafts) {
    const steps = [...draft.steps];
    const isNamed = [...draft.impacts].every((index) => impacts[index]?.target !== undefined);
    const batches = isNamed && !draft.standsAlone && steps.length > 0 && steps.every((id) => planStepIds.has(id));
    const id = batches
      ? JSON.stringify(
          [new Set(steps.map((step) => planStepIds.get(step))), draft.evidence.map(({ place }) => addressOf(place))].map((one) => [...one]),
        )
      : draft;
    groups.set(id, [...(groups.get(id) ?? []), draft]);
  }
  return [...groups.values()].map((group) => (group.length === 1 ? group[0]! : merge(group, impacts)));
}

function merge(group: readonly Draft[], all: readonly Impact[]): Draft {
  const impactsOf = ({ impacts }: Draft): Impact[] => [...impacts].map((index) => all[index]!);
  const [worst, ...others] = group.toSorted(
    (a, b) =>
      SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) ||
      harmRank(impactsOf(a)) - harmRank(impactsOf(b)) ||
      longestOf(impactsOf(b)) - longestOf(impactsOf(a)),
  ) as [Draft, ...Draft[]];
  const own = new Set(impactsOf(worst).map(({ target }) => target));
  const felt = others.flatMap(impactsOf).filter(({ covered, target }) => (worst.severity === 'info' || !covered) && !own.has(target));
  const similar = others.filter(({ severity }) => severity !== 'info' || worst.severity === 'info').length;
  const message = similar === 0 ? worst.message : withSimilar(worst, similar).message;
  return {
    ...worst,
    message: felt.length > 0 ? `${worst.message}; ${alsoAffected(felt)}` : message,
    identity: withSimilar(group[0]!, others.length).identity,
    mergedIdentities: group.map(({ identity }) => identity),
    steps: new Set(group.flatMap(({ steps }) => [...steps])),
    impacts: new Set(group.flatMap(({ impacts }) => [...impacts])),
    matches: group.flatMap(({ matches }) => matches),
    fixItems: new Set(group.flatMap(({ fixItems }) => [...fixItems])),
    leadImpacts: [...worst.impacts],
  };
}

/** A finding while matches are still being added to it. */
export interface Draft {
  message: string;
  identity: string;
  /** The distinct messages of its matches, one of the most severe first: several if `say` names more than `identity` does. */
  messages: Set<string>;
  severity: Severity;
  readonly confidence: Confidence;
  readonly evidence: Evidence[];
  readonly evidenceIds: Set<string>;
  readonly steps: Set<string>;
  readonly impacts: Set<number>;
  readonly harms: Set<Harm>;
  readonly matches: Match['rows'][];
  /** If it stands for several drafts: the impacts of the one whose message it has. */
  readonly leadImpacts?: readonly number[];
  readonly mergedIdentities?: readonly string[];
  readonly standsAlone: boolean;
  readonly isUndecided: boolean;
  readonly remedy: string | undefined;
  readonly references: readonly string[];
  /** The items of the rule's fix that fit any of its matches. */
  readonly fixItems: Set<FixItem>;
  /** The primary locations, with the number of inventory entries that each represents. */
  readonly primaries: Map<string, { readonly place: Place; readonly count: number }>;
}

/** Adds a match to the draft with the same identity, or starts a new draft. */
export function collectInto(
  drafts: Map<string, Draft>,
  rule: Rule,
  { rows }: Match,
  budget: Budget,
  planStepIds: ReadonlyMap<string, string>,
  recordUnknown: RecordUnknown,
): void {
  const severity = severityOf(rule, rows, budget, recordUnknown);
  const identity = identityTemplate(rule)(rows, budget);
  const bound = rule.for.map(({ name }) => rows[name]!.row);
  const message = withConditions(rule, rule.say(rows, budget), bound);
  const evidence = evidenceOf(rule, rows, budget);
  const common = withoutBatchIds(identity, bound, planStepIds);
  const draft: Draft = drafts.get(common) ?? {
    message,
    identity,
    messages: new Set(),
    severity,
    confidence: rule.confidence,
    evidence: [],
    evidenceIds: new Set(),
    steps: new Set(),
    impacts: new Set(),
    harms: new Set(),
    matches: [],
    standsAlone: bound.some(({ standsAlone }) => standsAlone),
    isUndecided: bound.some(({ isUndecided }) => isUndecided),
    remedy: bound[0]!.remedies?.[rule.id],
    references: bound[0]!.references ?? rule.sources,
    fixItems: new Set(),
    primaries: new Map(),
  };
  drafts.set(common, draft);
  if (draft.identity !== identity) draft.identity = common;
  const text = withoutBatchIds(message, bound, planStepIds);
  if (isMoreSevere(severity, draft.severity)) {
    draft.severity = severity;
    draft.messages = new Set([text, ...draft.messages]);
  } else draft.messages.add(text);
  if (draft.message !== message) draft.message = summaryOf(draft.messages);
  for (const one of evidence) {
    const id = `${addressOf(one.place)}\0${one.label}`;
    if (!draft.evidenceIds.has(id)) draft.evidence.push(one);
    draft.evidenceIds.add(id);
  }
  draft.matches.push(rows);
  for (const row of bound) {
    for (const step of row.steps ?? []) draft.steps.add(step);
    for (const impact of row.impacts ?? []) draft.impacts.add(impact);
    for (const harm of row.harms ?? []) draft.harms.add(harm);
  }
  for (const item of fittingItems(rule, rows, budget, recordUnknown)) draft.fixItems.add(item);
  const primary = rows[rule.blame[0]!.name]!.row;
  draft.primaries.set(addressOf(evidence[0].place), { place: evidence[0].place, count: primary.entries ?? 1 });
}

/** Words an outage as conditional if it rests on assumed facts. */
function withConditions({ id }: Rule, message: string, rows: readonly Row[]): string {
  const clauses = id.startsWith('outage/') ? rows.flatMap(({ assumes = [] }) => assumes) : [];
  return clauses.length === 0 ? message : `if ${list(clauses.slice(0, MAX_CONDITIONS))} (assumed), ${message}`;
}

function summaryOf(messages: ReadonlySet<string>): string {
  const [message = ''] = messages;
  return messages.size === 1 ? message : withSimilar({ message }, messages.size - 1).message;
}

/** Falls back to `warning` if the severity cannot be evaluated, and records why. */
function severityOf({ severity }: Rule, rows: Match['rows'], budget: Budget, recordUnknown: RecordUnknown): Severity {
  if (typeof severity === 'string') return severity;
  const value = severity(rows, budget);
  if (isUnknown(value)) recordUnknown(value, '/0/severity');
  else if ((SEVERITIES as readonly unknown[]).includes(value)) return value as Severity;
  else recordUnknown(evaluationError(`"${print(value)}" is no severity`), '/0/severity');
  return 'warning';
}

function evidenceOf({ blame }: Rule, rows: Match['rows'], budget: Budget): [Evidence, ...Evidence[]] {
  const evidence = blame.flatMap(({ name, field, label }): Evidence[] => {
    const { row } = rows[name]!;
    if (row.chain && field === undefined) return [...row.chain];
    return [{ place: placeIn(row, field), label: label(rows, budget) }];
  });
  return evidence as [Evidence, ...Evidence[]];
}

const distinctRows = ({ matches }: Draft): Bound[] => [...new Set(matches.flatMap((rows) => Object.values(rows)))];

const stepOrder = memoize(({ steps }: World['timeline']) => new Map(steps.map(({ id }, index) => [id, index])));

export function finish(rule: Rule, draft: Draft, world: World): Finding {
  const { timeline, inventory } = world;
  const { message, identity, severity, confidence, evidence, steps, impacts, harms, leadImpacts, primaries } = draft;
  const outages = rule.id.startsWith('outage/') ? [...impacts].map((index) => timeline.impacts[index]!) : [];
  const advice =
    operatorRemedies(outages, inventory) ?? specificRemedy(rule.id, outages, world) ?? draft.remedy ?? adviceOf(rule, draft.fixItems);
  const remediation = outages.length > 0 ? withoutFollowedAdvice(advice, world, outages) : advice;
  const count = [...primaries.values()].reduce((sum, one) => sum + one.count, 0);
  const meaning = severity === 'info' && draft.isUndecided ? 'doubt' : rule.meaning;
  const order = stepOrder(timeline);
  const identities = draft.mergedIdentities?.join(' ') ?? identity;
  const targets = outages.length > 0 ? [] : targetsOf(distinctRows(draft), identities, inventory);
  const all = (impacts.size > 0 ? evidence : evidence.slice(0, MAX_EVIDENCE)) as unknown as [Evidence, ...Evidence[]];
  return {
    rule: rule.id,
    severity,
    ...(meaning && { meaning }),
    ...(meaning === 'doubt' && severity !== 'info' && { doubt: { cause: 'rule' as const } }),
    confidence,
    plan: timeline.plan,
    cluster: timeline.cluster,
    message,
    identity,
    ...(draft.mergedIdentities && outages.length === 0 && { mergedIdentities: draft.mergedIdentities }),
    evidence: all,
    ...(steps.size > 0 && { steps: [...steps].sort((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0)) }),
    ...(targets.length > 0 && { targets }),
    references: draft.references,
    ...(remediation !== '' && { remediation }),
    ...(count > 1 && { count }),
    ...(primaries.size > 1 && { alike: [...primaries.values()] }),
    ...(rule.explains && { explains: rule.explains }),
    ...(rule.fixFirst && { fixFirst: true as const }),
    ...(impacts.size > 0 && { impacts: [...impacts].sort((a, b) => a - b) }),
    ...(harms.size > 0 && { harms: [...harms] }),
    ...(leadImpacts?.length && { leadImpacts }),
  };
}
