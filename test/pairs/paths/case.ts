/** What the generators give to the judge, and the choices that both formats share. */
import { createHash } from 'node:crypto';

export type Property = 'drained first' | 'one at a time' | 'checked' | 'put back' | 'in order';
export type Format = 'shell' | 'ansible';

/** The properties that each mistake must break. */
export const INTENDED = {
  none: [],
  'no drain': ['drained first'],
  'late drain': ['drained first'],
  'ignored drain': ['drained first'],
  'drain skipped if cordoned': ['drained first'],
  'continues while cordoned': ['one at a time', 'put back'],
  parallel: ['one at a time'],
  'no check': ['checked'],
  'check passes at once': ['checked'],
  'ignored check': ['checked'],
  'stale check': ['checked'],
  'no uncordon': ['one at a time', 'put back'],
  'uncordon before the work': ['drained first', 'put back'],
  'uncordon before the check': ['put back'],
  'never loaded': ['in order'],
} satisfies Record<string, Property[]>;

export type Mistake = keyof typeof INTENDED;

export interface Case {
  readonly format: Format;
  readonly seed: number;
  readonly entry: string;
  readonly files: Readonly<Record<string, string>>;
  /** The arguments of each way to call it. None only turns a protection off. */
  readonly calls: readonly (readonly string[])[];
  readonly mistake: Mistake;
  readonly work: string;
  readonly isKnownWork: boolean;
  readonly style: Readonly<Record<string, string | boolean>>;
}

export type Pick = <const T>(trait: string, options: readonly T[]) => T;

/** Each trait has its own hash, so traits are independent, and a new one changes no other. */
export const pickerOf =
  (format: Format, seed: number): Pick =>
  (trait, options) =>
    options[createHash('sha256').update(`${format} ${seed} ${trait}`).digest().readUInt32BE() % options.length];

export function mistakeOf(pick: Pick): Mistake {
  const mistakes = (Object.keys(INTENDED) as Mistake[]).filter((name) => name !== 'none');
  return pick('sound', [true, false, false]) ? 'none' : pick('mistake', mistakes);
}

export type Stage = 'drain' | 'work' | 'check' | 'uncordon';

const ORDERS: Partial<Record<Mistake, Stage[]>> = {
  'late drain': ['work', 'drain', 'check', 'uncordon'],
  'no uncordon': ['drain', 'work', 'check'],
  'uncordon before the work': ['drain', 'uncordon', 'work', 'check'],
  'uncordon before the check': ['drain', 'work', 'uncordon', 'check'],
};

export const stagesOf = (mistake: Mistake): Stage[] => ORDERS[mistake] ?? ['drain', 'work', 'check', 'uncordon'];

export const VERSION = '1.35.2';
export const BOOT_ID = "-o jsonpath='{.status.nodeInfo.bootID}'";
export const KUBELET_VERSION = "-o jsonpath='{.status.nodeInfo.kubeletVersion}'";
export const UNSCHEDULABLE = "-o jsonpath='{.spec.unschedulable}'";
export const READY = `-o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'`;
export const DRAIN_OPTIONS = [
  '--ignore-daemonsets --delete-emptydir-data',
  '--ignore-daemonsets --delete-emptydir-data --timeout=15m',
  '--delete-emptydir-data --ignore-daemonsets --timeout=600s',
];
