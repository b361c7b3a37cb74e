/** Compares what clients see through a real HAProxy after an edit with the result of `diff` under review-first. */
import { execFile, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { pathToFileURL } from 'node:url';
import type * as library from '../../../src/library.js';
import { memoize } from '../../../src/model/memoize.js';
import { folderWith, root } from '../../cli/premortem.js';
import { partAt } from '../inside.js';
import type { Edit } from './edits.js';
import { INVENTORY, type Style } from './styles.js';

const run = promisify(execFile);
const SERVERS = 3;
const ISOLATED = ['--map-root-user', '--net', '--pid', '--kill-child'];
const NEW_CERTIFICATE = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=lab'.split(' ');

export const canObserve = (): boolean =>
  spawnSync('unshare', [...ISOLATED, 'sh', '-c', 'haproxy -v && openssl version && ip link && nft list ruleset']).status === 0;

export interface Observation {
  /**
   * `stops`: a service of the cluster serves no client. `degrades`: it fails some clients. `narrows`: one of its servers answers no client.
   * `weakens`: silent servers leave clients hanging longer than before the edit.
   */
  readonly effect: 'stops' | 'degrades' | 'narrows' | 'weakens' | 'harmless';
  readonly alert: string | undefined;
}

/** What the clients of one service see of silent servers. `hangs` is in milliseconds. */
interface Silence {
  readonly hangs: number;
  readonly keepsWatches: boolean;
}

interface Measurement {
  readonly served: readonly (string | false)[][];
  readonly silences: readonly Silence[];
  /** The longest time in which the servers did not run, in milliseconds. */
  readonly stall: number;
  readonly alert?: string;
}

async function measureOnce(style: Style, text: string): Promise<Measurement> {
  const { folder, remove } = folderWith({ 'haproxy.cfg': `${text}\n` });
  try {
    await run('openssl', [...NEW_CERTIFICATE, '-keyout', 'lab.pem', '-out', 'lab.pem'], { cwd: folder });
    const clients = [process.execPath, partAt('balanced-clients.mjs'), 'lab.pem', 'haproxy.cfg', JSON.stringify(style.services)];
    const { stdout } = await run('unshare', [...ISOLATED, ...clients], { cwd: folder });
    return JSON.parse(stdout);
  } finally {
    remove();
  }
}

function failureOf({ served }: Measurement): Observation['effect'] | undefined {
  if (served.some((results) => !results.some(Boolean))) return 'stops';
  if (served.flat().includes(false)) return 'degrades';
  return served.some((results) => new Set(results).size < SERVERS) ? 'narrows' : undefined;
}

/** Less than the shortest generated check interval. */
const MAX_STALL = 400;

/** A busy machine can make a health check time out. A partial failure must show twice, and any failure three times if the servers stall. */
async function measure(style: Style, text: string): Promise<Measurement> {
  const failures: string[] = [];
  for (;;) {
    const measurement = await measureOnce(style, text);
    const failure = failureOf(measurement);
    if (!failure) return measurement;
    failures.push(failure);
    const usual = failure === 'stops' ? 1 : 2;
    const needed = measurement.stall < MAX_STALL ? usual : 3;
    if (failures.filter((one) => one === failure).length >= needed) return measurement;
  }
}

export const baselineOf = memoize(async (style: Style): Promise<readonly Silence[]> => {
  const measurement = await measure(style, style.text);
  if (failureOf(measurement)) throw new Error(`the style "${style.name}" does not work: ${JSON.stringify(measurement)}`);
  return measurement.silences;
});

/** The margin covers the phase of the health checks and the interval of the probes. */
const isWeaker = (now: Silence, old: Silence): boolean => now.hangs > old.hangs * 1.25 + 1000 || (now.keepsWatches && !old.keepsWatches);

export async function observe({ style, text }: Edit): Promise<Observation> {
  const [baseline, measurement] = await Promise.all([baselineOf(style), measure(style, text)]);
  const hangsLonger = ({ silences }: Measurement): boolean => silences.some((silence, index) => isWeaker(silence, baseline[index]!));
  // A check that is in progress when the silence begins waits for `timeout check`, so a longer hang must show twice.
  const weakens = !failureOf(measurement) && hangsLonger(measurement) && hangsLonger(await measure(style, text));
  return { effect: failureOf(measurement) ?? (weakens ? 'weakens' : 'harmless'), alert: measurement.alert };
}

export interface Prediction {
  readonly passes: boolean;
  readonly verdict: string;
  readonly reasons: readonly string[];
}

export async function predict({ style, text }: Edit): Promise<Prediction> {
  const { diff }: typeof library = await import(pathToFileURL(join(root, 'dist/library.mjs')).href);
  const { folder, remove } = folderWith({
    'base/inventory.json': INVENTORY,
    'base/haproxy.cfg': `${style.text}\n`,
    'head/inventory.json': INVENTORY,
    'head/haproxy.cfg': `${text}\n`,
  });
  try {
    const { status, verdict, failing } = await diff(join(folder, 'base'), join(folder, 'head'), { failOn: 'review-first' });
    return { passes: status === 0, verdict, reasons: failing.map(({ rule, message }) => `${rule}: ${message}`) };
  } finally {
    remove();
  }
}
