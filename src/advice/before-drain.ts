/** Chooses the rolling restarts, switchovers and waits for Jobs that keep a drain from blocking or causing downtime or data loss. */
import { subjectOf } from '../decision/subjects.js';
import { compareHarms } from './compare.js';
import { installationsByWorkload } from '../kubernetes/addons/installations.js';
import { counts, type Harm } from '../model/decision.js';
import { type Inventory, type Workload, workloadPath } from '../model/inventory.js';
import type { Preparation } from '../model/maintenance.js';
import { qualifiedName } from '../model/resource.js';
import type { Remedy } from '../model/work.js';
import { surgeObstacle } from './catalogue/obstacles.js';

/** Simulates a drain after the given preparations, and returns the disruptions that remain. Undefined if a preparation never ends. */
export type RemedySimulator = (remedies: readonly Remedy[]) => readonly Harm[] | undefined;

export interface ChosenRemedies extends Pick<Preparation, 'avoided' | 'obstacles'> {
  readonly remedies: readonly Remedy[];
}

const findHarmedWorkloads = (inventory: Inventory, harm: Harm): readonly Workload[] =>
  counts(harm) && harm.result !== 'unknown' ? (subjectOf(inventory, harm)?.workloads ?? []) : [];

/** How to protect a workload before a drain (wait for the Job, switch over, or restart), or the reason why nothing can. */
function proposeRemedy(inventory: Inventory, workload: Workload): Remedy | string {
  if (workload.kind === 'Job') return { kind: 'job', workload };
  if (installationsByWorkload(inventory).get(workloadPath(workload))?.switchover) return { kind: 'switchover', workload };
  return surgeObstacle(inventory, workload) ?? { kind: 'surge', workload };
}

/** Whether a restart, switchover or wait for a Job applies to a workload that a drain disrupts. Only a simulation shows if it helps. */
export const hasRemedy = (inventory: Inventory, harm: Harm): boolean =>
  findHarmedWorkloads(inventory, harm).some((workload) => typeof proposeRemedy(inventory, workload) !== 'string');

/** Adds to `kept` the candidate preparations for a drain that cause no new disruption. Finds the others by bisection. */
function addHarmlessRemedies(
  kept: readonly Remedy[],
  candidates: readonly Remedy[],
  isHarmless: (all: readonly Remedy[]) => boolean,
): readonly Remedy[] {
  if (candidates.length === 0 || isHarmless([...kept, ...candidates])) return [...kept, ...candidates];
  if (candidates.length === 1) return kept;
  const half = candidates.length >> 1;
  return addHarmlessRemedies(addHarmlessRemedies(kept, candidates.slice(0, half), isHarmless), candidates.slice(half), isHarmless);
}

/** Chooses preparations for a drain (restarts, switchovers, waits for Jobs) that each avoid a disruption, and together cause none. */
export function chooseRemedies(inventory: Inventory, harms: readonly Harm[], simulate: RemedySimulator): ChosenRemedies {
  const found = [...new Set(harms.flatMap((harm) => findHarmedWorkloads(inventory, harm)))].map((workload) => ({
    workload,
    remedy: proposeRemedy(inventory, workload),
  }));
  let avoided: readonly Harm[] = [];
  function isHarmless(some: readonly Remedy[]): boolean {
    const after = simulate(some);
    const changes = after && compareHarms(harms, after);
    if (changes?.added.length === 0) avoided = changes.removed;
    return changes?.added.length === 0;
  }
  let remedies: readonly Remedy[] = found.flatMap(({ remedy }) => (typeof remedy === 'string' ? [] : remedy));
  for (let tried = 0; remedies.length !== tried; ) {
    avoided = [];
    const kept = addHarmlessRemedies([], remedies, isHarmless);
    const helped = new Set(avoided.flatMap((harm) => findHarmedWorkloads(inventory, harm)));
    tried = kept.length;
    remedies = kept.filter(({ workload }) => helped.has(workload));
  }
  const chosen = new Set(remedies);
  const obstacles = found.flatMap(({ workload, remedy }) => {
    if (typeof remedy !== 'string' && (chosen.has(remedy) || remedy.kind !== 'surge')) return [];
    return {
      workload: qualifiedName(workload),
      reason: typeof remedy === 'string' ? remedy : 'is no better off with a restart in the simulation',
    };
  });
  return { remedies, avoided: remedies.length > 0 ? avoided : [], obstacles };
}
