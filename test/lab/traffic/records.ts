/** What a round leaves in its folder. Each `at` is in milliseconds since the round's first command. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Workload } from './workloads.js';

/** The name of the client behind the load balancers. The other clients have the name of their node. */
export const OUTSIDE = 'outside';

export interface Request {
  readonly workload: string;
  readonly client: string;
  readonly at: number;
  readonly ms: number;
  readonly ok: boolean;
  /** The pod that answered, or the cause of the failure. */
  readonly detail: string;
}

export interface EndpointEvent {
  readonly at: number;
  readonly workload: string;
  readonly endpoints: readonly { pod: string; uid: string; node: string; ready: boolean; serving: boolean; terminating: boolean }[];
}

export interface Round {
  /** A plain drain, a drain after one kind of advice, or the maintenance of all nodes. */
  readonly kind: 'drain' | 'preparation' | 'fix';
  readonly node: string;
  readonly workloads: readonly Workload[];
  /** The workloads, as namespace/name, that the advice promised to protect. */
  readonly promised: readonly string[];
  /** The workloads whose pods had a preStop hook during the traffic. A fix can add hooks. */
  readonly withPreStop: readonly string[];
  /** The node of each pod when the traffic began, by workload. */
  readonly placement: Readonly<Record<string, readonly string[]>>;
  readonly startedAt: string;
  /** How long the commands took. */
  readonly seconds: number;
  /** Commands that failed, and waits that timed out. */
  readonly problems: readonly string[];
  /** The highest one-minute load average during the traffic. */
  readonly load: number;
}

export interface Records {
  readonly round: Round;
  readonly requests: readonly Request[];
  readonly events: readonly EndpointEvent[];
}

export const writeLines = (file: string, rows: readonly unknown[]) =>
  writeFileSync(file, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));

const readLines = (file: string) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));

/** `round.json` comes last, and marks the round as complete. */
export function writeRecords(folder: string, { round, requests, events }: Records) {
  writeLines(join(folder, 'requests.jsonl'), requests);
  writeLines(join(folder, 'endpoints.jsonl'), events);
  writeFileSync(join(folder, 'round.json'), JSON.stringify(round, undefined, 2));
}

export const readRecords = (folder: string): Records => ({
  round: JSON.parse(readFileSync(join(folder, 'round.json'), 'utf8')),
  requests: readLines(join(folder, 'requests.jsonl')),
  events: readLines(join(folder, 'endpoints.jsonl')),
});
