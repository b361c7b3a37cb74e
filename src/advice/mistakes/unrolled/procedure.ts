/** The one path that a plan has on its cluster, as a procedure for the checker. */
import { notReadyDelay } from '../../../engine/simulate/nodes/eviction-policy.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import {
  assign,
  type CheckPart,
  onStatus,
  type Part,
  type Procedure,
  STATUS,
  type StepPart,
  SUCCESS,
  stepsIn,
} from '../../../model/procedure.js';
import { observationOfGate, partsOfTurn } from './effects.js';
import { type Sample, samplesOf } from './samples.js';
import { onlyWaits, type Turn, type UnrolledPlan, type Wait } from './turns.js';
import type { Visit } from './visits.js';

/** What a turn has to do with other turns. `nodes` stand for all those of the work. */
export type Relations = (visit: Visit, nodes: readonly string[]) => Pick<StepPart, 'provides' | 'revokes' | 'needs' | 'member' | 'hold'>;

export interface PlanProcedure {
  readonly procedure: Procedure;
  readonly turnOf: ReadonlyMap<Part, Turn>;
  readonly waitOf: ReadonlyMap<Part, Wait>;
}

const NEVER_ENDS: Part = { kind: 'repeat', body: [] };
const NODE = 0;

const onlyIf = (outcome: string): Part => ({
  kind: 'branch',
  on: 'outcome',
  arms: [{ value: outcome, parts: [] }, { parts: [NEVER_ENDS] }],
});

/** All steps whose failure is ignored succeed, or all fail. Their combinations would show nothing more. */
const afterIgnored = (...onFailure: Part[]): Part[] => [
  onStatus([onlyIf('success')], [onlyIf('failure'), assign(STATUS, SUCCESS), ...onFailure]),
];

/** Empty if a failure ends the plan. A handler that undoes the earlier steps leaves nothing behind. */
function afterFailure({ action, onFailure, repeats, cleansUp }: ActionStep, { provides = [] }: StepPart): Part[] {
  if (action === 'drain' && onFailure === 'skip-node' && !cleansUp) return afterIgnored({ kind: 'jump', label: NODE });
  const matters = action === 'drain' || (action !== 'reboot' && provides.length > 0);
  return matters && onFailure === 'continue' && !repeats ? afterIgnored() : [];
}

const jobOf = ({ groups }: Turn): Step | undefined => groups.find(({ kind }) => kind === 'parallel');

/** The line from which on the plan may do more than its steps say. */
function firstUnread({ plan, turns }: UnrolledPlan): Place | undefined {
  const ofPlatform = turns.flatMap(({ groups }) => groups).find(({ unwritten }) => unwritten);
  return plan.outline?.omitted.find(({ kind }) => kind === 'unread')?.place ?? (ofPlatform && placeOf(ofPlatform));
}

/** Splits the samples wherever one does not belong to the first of the current run. */
function runsOf(samples: readonly Sample[], belongs: (sample: Sample, first: Sample) => boolean): Sample[][] {
  const runs: Sample[][] = [];
  for (const sample of samples) {
    const run = runs.at(-1);
    if (run && belongs(sample, run[0]!)) run.push(sample);
    else runs.push([sample]);
  }
  return runs;
}

const isOnSameNode = ({ nodes: [node] }: Sample, first: Sample): boolean => node === undefined || node === first.nodes[0];
const isInSameJob = (sample: Sample, first: Sample): boolean => jobOf(sample.turn) === jobOf(first.turn);

export function procedureOfPlan(plan: UnrolledPlan, relations: readonly Relations[]): PlanProcedure {
  const turnOf = new Map<Part, Turn>();
  const waitOf = new Map<Part, Wait>();

  function partsOfWait(wait: Wait, { turn, nodes }: Sample): Part[] {
    const { step, gate, pause, place: at } = wait;
    if (!gate) return [{ kind: 'pause', seconds: pause! / 1000, at }];
    const own = wait.nodes === turn.nodes ? nodes : wait.nodes;
    const canFail = step.kind === 'action' && step.continueAfter !== undefined;
    const check: CheckPart = {
      kind: 'check',
      observes: observationOfGate(gate),
      node: own[0],
      at,
      canFail,
      ...(own.length > 0 && { nodes: own }),
    };
    waitOf.set(check, wait);
    return [check, ...(canFail ? afterIgnored() : [])];
  }

  function partsOfWork({ turn, nodes }: Sample): Part[] {
    const visit = { ...plan, work: turn };
    const parts = partsOfTurn(visit, nodes);
    const steps = stepsIn(parts);
    const main = steps.find(({ disrupts }) => disrupts) ?? steps[0]!;
    const all = relations.map((relationsOf) => relationsOf(visit, nodes));
    const related: StepPart = {
      ...main,
      provides: all.flatMap(({ provides = [] }) => provides),
      revokes: all.flatMap(({ revokes = [] }) => revokes),
      needs: all.flatMap(({ needs = [] }) => needs),
      member: all.find(({ member }) => member)?.member,
      hold: main.nodes && all.find(({ hold }) => hold)?.hold,
    };
    const failure = afterFailure(turn.step, related);
    const own = parts.flatMap((part) => (part === main ? [{ ...related, canFail: failure.length > 0 }, ...failure] : part));
    for (const part of own) if (part.kind === 'step') turnOf.set(part, turn);
    return own;
  }

  const partsOfSample = (sample: Sample): Part[] => [
    ...(onlyWaits(sample.turn) ? [] : partsOfWork(sample)),
    ...sample.turn.waits.flatMap((wait) => partsOfWait(wait, sample)),
  ];

  const inSequence = (samples: readonly Sample[]): Part[] =>
    runsOf(samples, isOnSameNode).map((run) => ({ kind: 'block', label: NODE, body: run.flatMap(partsOfSample) }));

  const parts = runsOf(samplesOf(plan), isInSameJob).flatMap((run): Part[] => {
    const job = jobOf(run[0]!.turn);
    return job ? [{ kind: 'job', body: inSequence(run), at: placeOf(job) }, { kind: 'join' }] : inSequence(run);
  });
  return { procedure: { parts, staleSeconds: notReadyDelay(plan.inventory) / 1000, unread: firstUnread(plan) }, turnOf, waitOf };
}
