/** Applies the rules about the plan. */
import { append } from '../../model/collections.js';
import type { Finding } from '../../model/finding.js';
import { placeKey, samePlace } from '../../model/place.js';
import { actionsOf, everyStep, type Pair } from '../../model/plan.js';
import type { Impact, Timeline } from '../../model/timeline.js';
import { faultyCommands } from './kinds/commands.js';
import { refusedDrains, unsafeDrains } from './kinds/drain-options.js';
import { shortDeadlines, shortDrainTimeouts, unretriedCalls } from './kinds/early-ends.js';
import { noDrain } from './kinds/no-drain.js';
import { notUndone } from './kinds/not-undone.js';
import { earlyUncordons, kubeletsBeforeServers, serversAmongWorkers } from './kinds/order.js';
import { evictedPodWaits, rolloutWaits, storageWaits } from './kinds/pod-waits.js';
import { tooManyAtOnce } from './kinds/too-many.js';
import { unreadWaits } from './kinds/unread-waits.js';
import { nodeWaits } from './kinds/waits.js';
import { type MistakeRule, oneForEachLine, type Situation, type Suspect, withRepairs } from './suspect.js';
import { turnsOf } from './turns.js';
import { unreadWait } from './unread-lines.js';

/** Each rule sees the plan with the repairs of those before it. If either of two repairs removes a harm, the earlier one is reported. */
const RULES: readonly MistakeRule[] = [
  refusedDrains,
  shortDrainTimeouts,
  unsafeDrains,
  shortDeadlines,
  unretriedCalls,
  serversAmongWorkers,
  kubeletsBeforeServers,
  tooManyAtOnce,
  earlyUncordons,
  noDrain,
  notUndone,
  nodeWaits,
  rolloutWaits,
  storageWaits,
  evictedPodWaits,
  faultyCommands,
  unreadWaits,
];

/** A finding with those of its impacts that are no standing risks. */
export interface Unexplained {
  readonly finding: Finding;
  readonly impacts: readonly Impact[];
}

/** A line in a loop is several steps, and a finding may name only some of them. */
function findingsByLine({ plan }: Pair, all: readonly Unexplained[]): Situation['findingsAt'] {
  const lineOf = new Map(actionsOf(plan.steps).map(({ id, at }) => [id, placeKey(at)]));
  const byLine = new Map<string, Finding[]>();
  for (const { finding, impacts } of all) {
    const fields = impacts.flatMap(({ cause }) => cause.map(({ place }) => placeKey(place)));
    const caused = [...new Set(fields)].flatMap((field) => [field, field.slice(0, field.lastIndexOf('/'))]);
    const named = (finding.steps ?? []).flatMap((id) => lineOf.get(id.replace(/(?:#\d+)+$/, '')) ?? []);
    for (const line of new Set([...named, ...caused])) append(byLine, line, finding);
  }
  return ({ at }) => byLine.get(placeKey(at)) ?? [];
}

/** The situation of the plan as it is written. */
export function situationOf(pair: Pair, unexplained: readonly Unexplained[], { earlyEnds = [] }: Timeline): Situation {
  return {
    ...pair,
    turns: turnsOf(pair),
    earlyEnds,
    findings: unexplained.map(({ finding }) => finding),
    impacts: unexplained.flatMap(({ impacts }) => impacts),
    findingsAt: findingsByLine(pair, unexplained),
  };
}

/** The missing waits for which an unread wait may make up, with no other line repaired. */
export function unreadWaitsOf(written: Situation): Suspect[] {
  const places = written.turns.flatMap((turn) => unreadWait(written, [turn]) ?? []);
  if (places.length === 0) return [];
  const isAtWait = ({ unread }: Suspect): boolean => places.some((place) => unread !== undefined && samePlace(place, unread));
  return [storageWaits, evictedPodWaits].flatMap((rule) => oneForEachLine(rule(written))).filter(isAtWait);
}

export function suspectsOf(initial: Situation): Suspect[] {
  const written = new Set(everyStep(initial.plan.steps).map(({ id }) => id));
  const suspects: Suspect[] = [];
  let situation = initial;
  for (const rule of RULES) {
    const own = oneForEachLine(rule(situation).filter(({ step }) => written.has(step.id)));
    if (own.length === 0) continue;
    suspects.push(...own);
    const repaired = { ...situation, plan: withRepairs(situation.plan, own) };
    situation = { ...repaired, turns: turnsOf(repaired) };
  }
  return suspects;
}
