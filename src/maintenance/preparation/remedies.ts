/** Chooses what to do before a drain so that its harms do not occur. */
import { installationsByWorkload } from '../../kubernetes/addons/installations.js';
import { subjectOf } from '../../decision/subjects.js';
import { compareHarms } from '../../decision/verify.js';
import { counts, type Harm } from '../../model/decision.js';
import { type Inventory, type Workload, workloadPath } from '../../model/inventory.js';
import type { Preparation, RemedyKind } from '../../model/maintenance.js';
import { qualifiedName } from '../../model/resource.js';
import { surgeObstacle } from './surge.js';

export interface Remedy {
  readonly kind: RemedyKind;
  readonly workload: Workload;
}

/** Returns the harms that remain with `remedies` applied. Undefined if the preparation itself never ends. */
export type RemedySimulator = (remedies: readonly Remedy[]) => readonly Harm[] | undefined;

export interface ChosenRemedies extends Pick<Preparation, 'avoided' | 'obstacles'> {
  readonly remedies: readonly Remedy[];
}

const findHarmedWorkloads = (inventory: Inventory, harm: Harm): readonly Workload[] =>
  counts(harm) && harm.result !== 'unknown' ? (subjectOf(inventory, harm)?.workloads ?? []) : [];

/** The remedy that may help a workload, or why there is none. */
function proposeRemedy(inventory: Inventory, workload: Workload): Remedy | string {
  if (workload.kind === 'Job') return { kind: 'job', workload };
  if (installationsByWorkload(inventory).get(workloadPath(workload))?.switchover) return { kind: 'switchover', workload };
  return surgeObstacle(inventory, workload) ?? { kind: 'surge', workload };
}

/** Whether a remedy would be tried for a harm. Only a simulation shows whether it helps. */
export const hasRemedy = (inventory: Inventory, harm: Harm): boolean =>
  findHarmedWorkloads(inventory, harm).some((workload) => typeof proposeRemedy(inventory, workload) !== 'string');

/** Adds as many of `candidates` to `kept` as cause no new harm, and splits them only where they do. */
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

/** Chooses remedies that each remove a harm, and together add none. */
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
