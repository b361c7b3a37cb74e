/** Applies the rules about the plan. */
import { append } from '../../model/collections.js';
import type { Finding } from '../../model/finding.js';
import { placeKey } from '../../model/place.js';
import { actionsOf, everyStep, type Pair } from '../../model/plan.js';
import type { Impact } from '../../model/timeline.js';
import { faultyCommands } from './kinds/commands.js';
import { refusedDrains, unsafeDrains } from './kinds/drain-options.js';
import { noDrain } from './kinds/no-drain.js';
import { notUndone } from './kinds/not-undone.js';
import { earlyUncordons, kubeletsBeforeServers, serversAmongWorkers } from './kinds/order.js';
import { evictedPodWaits, rolloutWaits, storageWaits } from './kinds/pod-waits.js';
import { tooManyAtOnce } from './kinds/too-many.js';
import { nodeWaits } from './kinds/waits.js';
import { type MistakeRule, oneForEachLine, type Situation, type Suspect, withRepairs } from './suspect.js';
import { turnsOf } from './turns.js';

/** Each rule sees the plan with the repairs of those before it. If either of two repairs removes a harm, the earlier one is reported. */
const RULES: readonly MistakeRule[] = [
  refusedDrains,
  unsafeDrains,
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

export function suspectsOf(pair: Pair, unexplained: readonly Unexplained[]): Suspect[] {
  const results = {
    findings: unexplained.map(({ finding }) => finding),
    impacts: unexplained.flatMap(({ impacts }) => impacts),
    findingsAt: findingsByLine(pair, unexplained),
  };
  const written = new Set(everyStep(pair.plan.steps).map(({ id }) => id));
  const suspects: Suspect[] = [];
  let situation: Situation = { ...pair, ...results, turns: turnsOf(pair) };
  for (const rule of RULES) {
    const own = oneForEachLine(rule(situation).filter(({ step }) => written.has(step.id)));
    if (own.length === 0) continue;
    suspects.push(...own);
    const repaired = { ...pair, plan: withRepairs(situation.plan, own) };
    situation = { ...repaired, ...results, turns: turnsOf(repaired) };
  }
  return suspects;
}
