/** The JSON of `waves`, read back as the harms that the operator has agreed to. */
import { plainHarm } from '../../engine/decision/harms.js';
import { compareHarms } from '../../advice/compare.js';
import { sumOf } from '../../model/collections.js';
import type { Harm } from '../../model/decision.js';
import type { ControlPlaneUpgrade } from '../../model/maintenance.js';
import { isRecord, type Json, listAt, numberAt, recordOf, recordsOf, stringOf } from '../../model/values.js';
import { parseInput } from '../../input/read/parse.js';
import { locator } from '../../source/location.js';
import { CommandError, errorWith } from '../../model/command-error.js';
import { declaredName, type UnconfirmedVolumes } from '../../model/declaration.js';

export interface Forecast {
  readonly file: string;
  readonly cluster: string;
  /** Only downtime and data loss. A blocked drain does not end because somebody has agreed to it. */
  readonly harms: readonly Harm[];
  /** The volumes that were not confirmed, in a forecast that could start all the same. */
  readonly volumes: readonly UnconfirmedVolumes[];
  /** The number of nodes and the duration of the wave of each node, in the order of the waves. Durations are in milliseconds. */
  readonly waves: ReadonlyMap<string, { readonly size: number; readonly takes: number }>;
  readonly precautions: readonly string[];
  readonly controlPlane: Omit<ControlPlaneUpgrade, 'harms'> | undefined;
}

const volumesOf = (json: Json): UnconfirmedVolumes => ({
  namespace: stringOf(json.namespace),
  name: stringOf(json.name),
  volumes: listAt(json, 'volumes').map(stringOf),
});

/** Throws a CommandError unless the file is what `waves -f json` prints. */
export function readForecast(file: string, text: string): Forecast {
  const { documents, problems, source } = parseInput({ file, text });
  if (problems.length > 0) throw errorWith(`cannot read the forecast ${file}`, problems, locator(new Map([[file, source]])));
  const json = recordOf(documents[0]);
  if (json.version !== 1 || !Array.isArray(json.waves) || typeof json.cluster !== 'string')
    throw new CommandError(`${file}:1:1: this is not a forecast`, 'create one with premortem waves -f json');
  const waves = recordsOf(json.waves);
  const named = [...waves, recordOf(json.controlPlaneUpgrade)].map(({ harms }) => harms).concat(json.possible, json.unavoidable);
  const harms = named.flatMap(recordsOf).flatMap((harm): Harm[] => {
    const { result, kind, target, message, seconds } = harm;
    if (result !== 'downtime' && result !== 'data loss') return [];
    const lasts = seconds === null ? null : 1000 * (numberAt(harm, 'seconds') ?? 0);
    return [{ ...plainHarm(result, kind as Harm['kind'], stringOf(target), stringOf(message)), lasts, isPossible: false }];
  });
  const stageOf = (stage: Json): NonNullable<Forecast['controlPlane']> => ({
    to: stringOf(stage.to),
    nodes: listAt(stage, 'nodes').map(stringOf),
    takes: 1000 * (numberAt(stage, 'seconds') ?? 0),
  });
  return {
    file,
    cluster: json.cluster,
    harms,
    volumes: json.mayStart === true ? recordsOf(json.unconfirmedVolumes).map(volumesOf) : [],
    waves: new Map(waves.map(stageOf).flatMap(({ nodes, takes }) => nodes.map((node) => [node, { size: nodes.length, takes }]))),
    precautions: listAt(json, 'precautionNames').map(stringOf),
    controlPlane: isRecord(json.controlPlaneUpgrade) ? stageOf(json.controlPlaneUpgrade) : undefined,
  };
}

/** The harms of the likely scenario that count, and that the forecast does not name or gives as clearly shorter. */
export const unforeseenInLikely = (forecast: Forecast | undefined, harms: readonly Harm[]): readonly Harm[] =>
  compareHarms(forecast?.harms ?? [], harms).added;

/** The same for all scenarios. A forecast has only likely durations, so here a harm may be as long as it likes, if it ends. */
export const unforeseenInAny = (forecast: Forecast | undefined, harms: readonly Harm[]): readonly Harm[] =>
  harms.filter((harm) => unforeseenInLikely(forecast, [harm.lasts === null && !harm.isPossible ? harm : { ...harm, lasts: 0 }]).length > 0);

/** The workloads with a volume that the forecast does not name. */
export function unforeseenVolumes(forecast: Forecast | undefined, all: readonly UnconfirmedVolumes[]): UnconfirmedVolumes[] {
  const named = new Map(forecast?.volumes.map((one) => [declaredName(one), one.volumes]));
  return all.filter((one) => !one.volumes.every((volume) => named.get(declaredName(one))?.includes(volume)));
}

export const timeLeft = ({ waves }: Forecast, nodes: readonly string[]): number =>
  sumOf(
    nodes.flatMap((node) => waves.get(node) ?? []),
    ({ size, takes }) => takes / size,
  );
