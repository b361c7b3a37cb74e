/** What the lab measures. Times are seconds since the command or the loop began. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** From the first probe that failed to the next one that passed. */
export type Gap = readonly [from: number, to: number];

interface Trial {
  readonly name: string;
  /** The version of Kubernetes. */
  readonly version: string;
  /** The one-minute load average at the end. */
  readonly load: number;
  readonly returned: number;
}

/** One command on one host, followed at once by a poll. */
export interface Single extends Trial {
  readonly pollPassed: number;
  /** No new process existed when the poll passed. */
  readonly passedOnOld: boolean;
  readonly restarted: boolean;
  /** When the component was not ready. */
  readonly gaps: readonly Gap[];
  /** When the host's API server was not ready, if the component is the kubelet. */
  readonly apiGaps?: readonly Gap[];
}

/** One script over all control-plane nodes. */
export interface Loop extends Trial {
  readonly script: string;
  /** When each API server was not ready. */
  readonly servers: readonly (readonly Gap[])[];
  /** When each API server refused connections. */
  readonly refused: readonly (readonly Gap[])[];
}

/** A file that does not exist has no trials. */
export const readTrials = (file: string): (Single | Loop)[] => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []);

/** Keeps the earlier trials, and writes each on one line. */
export function appendTrial(file: string, trial: Single | Loop) {
  const lines = [...readTrials(file), trial].map((one) => JSON.stringify(one));
  writeFileSync(file, `[\n${lines.join(',\n')}\n]\n`);
}
