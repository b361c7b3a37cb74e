/** Compares what the script said before a patch with what the clients saw. */
import type { Measurement } from '../measure.js';
import { type Harm, names } from '../premortem.js';
import { NAMESPACE, type Workload } from '../workloads.js';

/** A plain loop, the script of `waves --prepare`, and that script after the patches of `fix`. */
export const WAYS = ['plain', 'script', 'fix'] as const;
export type Way = (typeof WAYS)[number];

/** The forecast as JSON, and as the text that the operator has agreed to. */
export interface Forecast {
  readonly json: {
    readonly waves: readonly { harms: readonly Harm[] }[];
    readonly possible: readonly Harm[];
    readonly notes: readonly { kind: string; workloads: readonly string[] }[];
  };
  readonly text: string;
}

/** The most serious thing that a forecast says about a workload. */
export type Mention = 'downtime' | 'note' | 'race' | 'not named';

export interface Judgement {
  readonly mention: Mention;
  readonly faults: readonly string[];
}

/** A rolling restart starts the new pod first, and the probe keeps the old pod until the new one serves. */
const canSurge = ({ strategy, probe }: Workload) => strategy === 'RollingUpdate' && probe !== undefined;

export function judgePatch(workload: Workload, { failed, lost }: Pick<Measurement, 'failed' | 'lost'>, way: Way, { json, text }: Forecast) {
  const target = `${NAMESPACE}/${workload.name}`;
  const harms = [...json.waves.flatMap((wave) => wave.harms), ...json.possible].filter((harm) => names(harm.target, target));
  const notes = json.notes.flatMap(({ kind, workloads }) => (workloads.includes(target) ? kind : []));
  const isRacing = notes.includes('no-prestop-sleep');
  const mentions: [Mention, boolean][] = [
    ['not named', !new RegExp(`${target}\\b`).test(text)],
    ['downtime', harms.some(({ result }) => result !== 'safe')],
    ['note', harms.length > 0 || notes.length > Number(isRacing)],
    ['race', isRacing],
  ];
  const mention = mentions.find(([, applies]) => applies)?.[0] ?? 'not named';
  const faults = {
    'lost a request, and was not named': mention === 'not named' && failed > 0,
    'lost more than the race': mention === 'race' && lost > 0,
    'was named for a gap that a surge prevents': canSurge(workload) && harms.some(({ kind }) => kind !== 'failed-requests'),
    'was named for the race after fix': way === 'fix' && isRacing && mention !== 'downtime',
  };
  return { mention, faults: Object.entries(faults).flatMap(([fault, applies]) => (applies ? fault : [])) } satisfies Judgement;
}
