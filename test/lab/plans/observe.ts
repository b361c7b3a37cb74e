/** Takes a snapshot for each generated script, and runs the scripts side by side with Bash and kubectl. */
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { premortem } from '../../cli/premortem.js';
import { CLIENT_SETTINGS, type ControlPlane } from '../controllers/control-plane.js';
import { type ApiObject, isRunning, listAll, podsOf, startCluster } from '../differential/cluster.js';
import { createCases, deleteCase } from '../differential/observe.js';
import type { nodeOf, objectsOf } from './cluster.js';
import { type Watcher, watchCluster } from './watch.js';

/** A script, with its cluster and the files beside it. */
export interface Script {
  readonly id: string;
  readonly nodes: ReturnType<typeof nodeOf>[];
  readonly earlier: readonly object[];
  readonly objects: ReturnType<typeof objectsOf>;
  readonly files: Readonly<Record<string, string>>;
}

interface Hosts {
  /** The folder of the programs that stand in for real ones. */
  readonly bin: string;
  readonly isBusy: () => boolean;
  readonly stop: () => Promise<void>;
}

/** A kind of generated script, and the emulated hosts that it needs. */
export interface Family<S extends Script> {
  readonly generate: (seed: number) => S;
  readonly startHosts?: (plane: ControlPlane, script: S) => Hosts;
}

export interface Observation {
  /** Null if the script was stuck. */
  readonly status: number | null;
  readonly output: string;
  /** The Services that had no ready endpoint at some time. */
  readonly lost: readonly string[];
  /** The workloads that never get all their pods after the script has ended. */
  readonly incomplete: readonly string[];
  readonly cordoned: readonly string[];
}

/** With 75 on a busy machine, the controllers fell so far behind that healthy scripts looked stuck. */
const BATCH = 30;
const POLL_MS = 2000;
/** Scripts start in turn, so that their first commands do not compete for the CPU. */
const STAGGER_MS = 600;
/** Nothing is under way if no pod has changed for this long: a start takes 8 s, and kubectl retries an eviction after 5 s. */
const STUCK_MS = 40_000;

async function incompleteWorkloads(plane: ControlPlane, ids: readonly string[]) {
  const [pods, workloads] = await Promise.all([listAll(plane, ids, 'Pod'), listAll(plane, ids, 'Deployment', 'StatefulSet')]);
  return workloads
    .filter((workload) => podsOf(workload, pods).length !== workload.spec.replicas || !podsOf(workload, pods).every(isRunning))
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
}

async function applyAll(plane: ControlPlane, items: readonly object[]) {
  const { status, err } = await plane.kubectl(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  if (status !== 0) throw new Error(err);
}

async function setUp(plane: ControlPlane, watcher: Watcher, plans: readonly Script[]) {
  const ids = plans.map(({ id }) => id);
  await createCases(
    plane,
    plans.map((plan) => ({ ...plan, objects: [], drains: [] })),
    ids,
  );
  const earlier = plans.flatMap((plan) => plan.earlier);
  const items = plans.flatMap(({ objects }) => objects);
  if (earlier.length > 0) await applyAll(plane, earlier);
  await pause(POLL_MS);
  await applyAll(plane, items);
  const isServed = () => items.every(({ metadata }) => watcher.isServed(metadata.namespace, metadata.name));
  for (let polls = 0; !isServed() || (await incompleteWorkloads(plane, ids)).length > 0; polls++) {
    if (polls === 150) throw new Error(`these workloads do not start: ${(await incompleteWorkloads(plane, ids)).join(' ')}`);
    await pause(POLL_MS);
  }
  // The status of the budgets follows that of the pods.
  await pause(POLL_MS);
}

function writeInputs(plane: ControlPlane, plans: readonly Script[], folder: string) {
  const collected = premortem(['collect', '--kubeconfig', plane.kubeconfig, '--no-kubelets', '-q', '-o', '-'], {
    alone: true,
    cwd: folder,
  });
  if (collected.status !== 0) throw new Error(collected.stderr);
  const snapshot = JSON.parse(collected.stdout);
  const caseOf = ({ metadata }: ApiObject) => /^p\d+/.exec(metadata.namespace ?? metadata.name)?.[0];
  for (const { id, files } of plans) {
    const items = snapshot.items.filter((item: ApiObject) => (caseOf(item) ?? id) === id);
    mkdirSync(join(folder, id), { recursive: true });
    for (const [name, text] of Object.entries({ ...files, 'snapshot.json': JSON.stringify({ ...snapshot, items }) }))
      writeFileSync(join(folder, id, name), text);
  }
}

async function runScript(plane: ControlPlane, watcher: Watcher, id: string, folder: string, hosts?: Hosts): Promise<Observation> {
  const PATH = hosts ? `${hosts.bin}:${process.env.PATH}` : process.env.PATH;
  const BASH_ENV = join(plane.folder, `${id}.bash`);
  // Bash ignores the PS4 of root's environment.
  writeFileSync(BASH_ENV, "PS4='+ $LINENO '");
  const env = { PATH, BASH_ENV, HOME: plane.folder, KUBECONFIG: plane.kubeconfig, ...CLIENT_SETTINGS };
  const child = spawn('bash', ['-x', 'plan.sh'], { cwd: join(folder, id), env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  let commandAt = Date.now();
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      if (/^\+ /m.test(text)) commandAt = Date.now();
    });
  const quietTime = () => Date.now() - Math.max(commandAt, watcher.changedAt(id));
  const timer = setInterval(() => {
    if (hosts?.isBusy()) commandAt = Date.now();
    if (quietTime() > STUCK_MS) process.kill(-child.pid!, 'SIGKILL');
  }, POLL_MS);
  const status = await new Promise<number | null>((resolve) => child.on('exit', resolve));
  clearInterval(timer);
  let incomplete: string[];
  do {
    await pause(POLL_MS);
    incomplete = await incompleteWorkloads(plane, [id]);
  } while (quietTime() < (incomplete.length > 0 ? STUCK_MS : POLL_MS));
  await hosts?.stop();
  const cordoned = (await listAll(plane, [id], 'Node')).filter(({ spec }) => spec.unschedulable).map(({ metadata }) => metadata.name);
  return { status, output, lost: watcher.lostIn(id), incomplete, cordoned };
}

/** Writes a folder for each seed, with the script, its manifests, the snapshot and `observed.json`. */
export async function observePlans<S extends Script>({ generate, startHosts }: Family<S>, seeds: readonly number[], folder: string) {
  const plane = await startCluster('garbagecollector');
  try {
    const watcher = watchCluster(plane);
    for (let first = 0; first < seeds.length; first += BATCH) {
      const plans = seeds.slice(first, first + BATCH).map(generate);
      await setUp(plane, watcher, plans);
      writeInputs(plane, plans, folder);
      const runs = plans.map(async (plan, index) => {
        await pause(index * STAGGER_MS);
        const observation = await runScript(plane, watcher, plan.id, folder, startHosts?.(plane, plan));
        writeFileSync(join(folder, plan.id, 'observed.json'), JSON.stringify(observation));
      });
      await Promise.all(runs);
      // Deletions would delay the controllers of the scripts that still run.
      for (const { id } of first + BATCH < seeds.length ? plans : []) await deleteCase(plane, id);
    }
  } finally {
    plane.stop();
  }
}
