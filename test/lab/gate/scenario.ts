/** One run: build a cluster and collect it, then maintain a node under churn, and another with a fault. The gate's answer is judged after each. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { root } from '../../cli/premortem.js';
import { CLIENT_SETTINGS } from '../controllers/control-plane.js';
import { except } from './api.js';
import { startChurn } from './churn.js';
import { type Cluster, createCluster, planCluster, unhealthy } from './cluster.js';
import { ADDON_FAULTS } from './faults/addons.js';
import { CONTROL_PLANE_FAULTS } from './faults/control-plane.js';
import type { Fault, Scene } from './faults/fault.js';
import { INDIRECT_FAULTS } from './faults/indirect.js';
import { NODE_FAULTS } from './faults/nodes.js';
import { POD_FAULTS } from './faults/pods.js';
import { RETURNED_NODE_FAULTS } from './faults/returned-node.js';
import { STORAGE_FAULTS } from './faults/storage.js';
import { createTenants, TENANT_FAULTS } from './faults/tenants.js';
import type { Host } from './nodes.js';
import { dice as diceOf, type Dice, type Lab, startLab } from './lab.js';

const FAULTS = { ...NODE_FAULTS, ...POD_FAULTS, ...STORAGE_FAULTS, ...CONTROL_PLANE_FAULTS, ...ADDON_FAULTS, ...RETURNED_NODE_FAULTS };
export const KINDS = Object.keys(FAULTS);
/** These are changes by an owner. They need not block outside of the system's namespaces, and so are judged with `--strict`. */
const BY_OWNERS = [
  'rollout-stuck',
  'unschedulable',
  'left-scaled-to-zero',
  'workload-pruned',
  'service-selects-nothing',
  'service-deleted',
];
/** The control plane runs on no node, so no node's maintenance can make it hang. */
const NOT_CAUSED = new Set([...BY_OWNERS, 'scheduler-hangs', 'controller-manager-hangs']);
export const CAUSED_KINDS = [...KINDS.filter((kind) => !NOT_CAUSED.has(kind)), ...Object.keys(INDIRECT_FAULTS)];
export const TENANT_KINDS = Object.keys(TENANT_FAULTS);
/** An unchanged tenant breaks by chance. No gate can tell that from an indirect fault. */
export const COINCIDENCES = ['scheduled-run-fails', 'app-crashes'];

/** Where in the order of the workers a run with a single round has its fault. */
export const positionOf = (seed: number) => diceOf(seed, 'position').pick(['first', 'middle', 'last'] as const);

/** The gate's options, in the cluster's seconds. The settle time and the interval are close to its defaults. */
const GATE = { settle: 60, interval: 15, churnWait: 900, faultWait: 90 };
/** The emulated machines stop without a graceful shutdown, so a reboot does fail connections to the ingress DaemonSet. This excuses no fault. */
const TOLERATED_IN_NEXT_STEP = 'edge/ingress-nginx=1m';

export interface Options {
  readonly seed: number;
  /** The kind of fault. One of `TENANT_KINDS` has a single round. */
  readonly kind: string;
  /** A single round, which maintains the workers in turn until the fault. */
  readonly isCaused?: boolean;
  readonly cli: string;
  readonly folder: string;
  readonly speed?: number;
  /** Keeps the folder of right results too, with a snapshot after each round. */
  readonly keep?: boolean;
}

export interface Result {
  readonly verdict: 'right' | 'coincidence' | 'false block' | 'missed' | 'not named' | 'gate error' | 'lab failure';
  /** What was broken, and the gate's messages or the lab's failure. */
  readonly details: readonly string[];
}

interface Output {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Whether a message has a name as a word, or as the start of a generated name. */
const mentions = (message: string, name: string) => new RegExp(`(?<![\\w-])${name.replaceAll('.', '\\.')}(?!\\w)`).test(message);

function judge({ status, stdout, stderr }: Output, names?: readonly string[]): Result {
  if ((status !== 0 && status !== 1) || !stdout.startsWith('{'))
    return { verdict: 'gate error', details: [`exit ${status}: ${stderr.slice(-400)}`] };
  if (status === 0) return { verdict: names ? 'missed' : 'right', details: [] };
  const { gate } = JSON.parse(stdout);
  // If only the settle time is missing, the gate's reason is what restarted it last.
  const waitingFor: { check: string; message: string }[] = gate.waitingFor.map((one) =>
    one.check === 'settle' ? { ...one, message: gate.settleRestarts.at(-1)?.cause ?? one.message } : one,
  );
  const line = ({ check, message }: (typeof waitingFor)[number]) => `${check}: ${message}`;
  // A harm of the next step may name a victim by chance.
  const naming = waitingFor.find(({ check, message }) => check !== 'next-step' && names?.some((name) => mentions(message, name)));
  if (naming) return { verdict: 'right', details: [line(naming)] };
  return { verdict: names ? 'not named' : 'false block', details: waitingFor.map(line) };
}

/** The faults that would have blocked with `--strict`. */
const setAside = ({ stdout }: Output): string[] =>
  (stdout.startsWith('{') ? JSON.parse(stdout).gate.notBlocking : [])
    .filter(({ excusedBy }) => excusedBy === 'out-of-reach' || excusedBy === 'owner-change')
    .map(({ excusedBy, message }) => `${excusedBy}: ${message}`);

/** The commands have the role of docs/reference/snapshots.md, and may list the custom resources. */
async function grantRole(lab: Lab, folder: string) {
  const [, role] = /```yaml\n([^`]+)/.exec(readFileSync(join(root, 'docs/reference/snapshots.md'), 'utf8'))!;
  const rule = '  - { verbs: [list], apiGroups: [lab.example.com], resources: ["*"] }\n';
  const { status, err } = await lab.plane.kubectl(
    ['create', '--validate=false', '--cache-dir', join(folder, '.home/.kube/cache'), '-f', '-'],
    role + rule,
  );
  if (status !== 0) throw new Error(err);
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'premortem-collect' };
  await lab.api.create('ClusterRoleBinding', 'gate', { roleRef, subjects: [{ kind: 'User', name: 'gate' }] });
  const config = JSON.parse(readFileSync(lab.plane.kubeconfig, 'utf8'));
  config.users[0].user.as = 'gate';
  writeFileSync(join(folder, '.home/.kube/config'), JSON.stringify(config));
}

/** Why the lab itself has failed, such as a controller that lost its Lease on a busy machine. */
const failureOf = ({ plane, failures }: Lab): string | undefined => [...plane.exited().map((name) => `${name} exited`), ...failures][0];

/** The command is stopped once `isInVain` holds. */
async function premortem({ cli, folder }: Options, args: string[], timeout = 300_000, isInVain = () => false): Promise<Output> {
  const env = { PATH: process.env.PATH, HOME: join(folder, '.home'), ...CLIENT_SETTINGS };
  const child = spawn(process.execPath, [cli, ...args], { cwd: folder, env, timeout, stdio: ['ignore', 'pipe', 'pipe'] });
  const timer = setInterval(() => isInVain() && child.kill(), 1000);
  const [stdout, stderr, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]).finally(() =>
    clearInterval(timer),
  );
  return { status, stdout, stderr };
}

async function collect(options: Options, file: string) {
  const { status, stderr } = await premortem(options, ['collect', '--no-kubelets', '-o', file]);
  if (status !== 0) throw new Error(`collect failed: ${stderr}`);
}

async function maintain({ lab, host, nodes }: Scene, { chance, between }: Dice, folder: string, fault?: Fault) {
  const { api } = lab;
  const [isSlow, patchesKernel, upgrades, waitsForReady] = [chance(0.2), chance(0.6), chance(0.3), chance(0.5)];
  const inject = async () => {
    lab.log(`fault: ${fault!.what}`);
    await fault!.inject();
  };
  lab.log(`drain ${host.name}`);
  const flags = ['--ignore-daemonsets', '--timeout=3m', '--cache-dir', join(folder, '.home/.kube/cache')];
  const { status, err } = await lab.plane.kubectl(['drain', host.name, ...flags]);
  if (status !== 0) throw new Error(`the drain failed: ${err.slice(-300)}`);
  // A machine takes some seconds to shut down, in which its volumes are released.
  await lab.until('the volumes to be released', () => !host.reported.includes('kubernetes.io/csi/'));

  lab.log(`reboot ${host.name}${isSlow ? ', slowly' : ''}${patchesKernel ? ', new kernel' : ''}${upgrades ? ', new kubelet' : ''}`);
  host.up = false;
  // A new kernel reserves a slightly different amount of memory.
  if (patchesKernel)
    Object.assign(host, { kernelVersion: '6.8.0-55-generic', memoryKi: host.memoryKi + 4 * Math.round(between(-2000, 500)) });
  if (upgrades) host.kubeletVersion = 'v1.34.3';
  await (isSlow ? lab.until('the node to be NotReady', () => !nodes.isReady(host.name)) : lab.sleep(between(6, 15)));
  if (fault?.whileOff) await inject();
  if (fault?.skips !== 'boot') {
    nodes.boot(host);
    await lab.until('the new boot ID', () => api.get('Node', host.name)?.status?.nodeInfo?.bootID === host.bootID);
    if (waitsForReady && !fault?.whileOff) await lab.until('the node to be Ready', () => nodes.isReady(host.name));
  }
  if (fault?.skips !== 'uncordon') {
    lab.log(`uncordon ${host.name}`);
    await api.patch('Node', host.name, { spec: { unschedulable: null } }).catch(except(404));
  }
  if (fault && !fault.whileOff) await inject();
  if (fault && !fault.delayed) await lab.until('the fault to show', fault.shows);
}

export type Round = 'churn' | 'fault' | 'caused' | 'tenants';
export const roundsOf = ({ kind, isCaused }: Pick<Options, 'kind' | 'isCaused'>): Round[] =>
  TENANT_KINDS.includes(kind) ? ['tenants'] : isCaused ? ['caused'] : ['churn', 'fault'];

/** The nodes that a round maintains before and after the one with the fault. */
interface Order {
  readonly earlier: readonly Host[];
  readonly host: Host;
  readonly later: readonly Host[];
}

function orderOf({ workers }: Cluster, seed: number): Order {
  const index = { first: 0, middle: Math.floor(workers.length / 2), last: workers.length - 1 }[positionOf(seed)];
  return { earlier: workers.slice(0, index), host: workers[index]!, later: workers.slice(index + 1) };
}

/** Maintains nodes while churn goes on, and judges the gate. The first round also collects the snapshot for both. */
async function runRound(cluster: Cluster, options: Options, round: Round, { earlier, host, later }: Order): Promise<Result> {
  const { lab, workers } = cluster;
  const { seed, kind, folder } = options;
  const dice = diceOf(seed, `maintenance ${round}`);
  const isOfTenants = round === 'tenants';
  const next = !isOfTenants && dice.chance(1 / 3) ? dice.pick(workers.filter((other) => other !== host)) : undefined;
  const anyHost =
    !(kind in INDIRECT_FAULTS) && (round === 'caused' || dice.chance(2 / 3))
      ? host
      : dice.pick(workers.filter((other) => other !== host && other !== next));
  const scene = { ...cluster, dice: diceOf(seed, 'fault'), host, anyHost };
  if (isOfTenants || kind in INDIRECT_FAULTS) await createTenants(scene);
  const fault = round === 'churn' ? undefined : { ...FAULTS, ...INDIRECT_FAULTS, ...TENANT_FAULTS }[kind]!(scene);
  const mustBlock = round === 'fault' || round === 'caused';
  lab.log(`the cluster is healthy, with ${[...cluster.nodes.hosts.keys()].join(', ')}`);
  if (mustBlock) lab.log(`the gate will have to name one of ${fault!.names.join(', ')}`);

  lab.instant = false;
  const spared = [...(fault?.names ?? []), fault?.target ?? []].flat();
  const churn = startChurn(cluster, diceOf(seed, `churn ${round}`), spared, mustBlock);
  let output: Output;
  let persists: unknown;
  const [isStrict, isCoincidence] = [mustBlock && BY_OWNERS.includes(kind), COINCIDENCES.includes(kind)];
  try {
    await churn.begin(() => round === 'fault' || collect(options, 'before.json'));
    for (const other of earlier) {
      await maintain({ ...scene, host: other }, dice, folder);
      await lab.until(`the recovery from ${other.name}`, () => unhealthy(cluster).length === 0);
    }
    await maintain(scene, dice, folder, fault);
    const wait = mustBlock || isCoincidence ? GATE.faultWait : GATE.churnWait;
    const duration = (seconds: number) => `${Math.round(lab.ms(seconds) / 1000)}s`;
    const timing = ['--wait', duration(wait), '--settle', duration(GATE.settle), '--interval', duration(GATE.interval)];
    const args = [
      'gate',
      ...(next ? [next.name, '--tolerate', TOLERATED_IN_NEXT_STEP] : []),
      '--since',
      'before.json',
      '-f',
      'json',
      ...timing,
      ...(isStrict ? ['--strict'] : []),
    ];
    lab.log(args.join(' '));
    const gate = () => premortem(options, args, lab.ms(wait + GATE.settle) + 300_000, () => failureOf(lab) !== undefined);
    output = await gate();
    persists = fault?.shows();
    for (const other of mustBlock ? [] : later) {
      if (output.status !== 0) break;
      await maintain({ ...scene, host: other }, dice, folder);
      output = await gate();
    }
    lab.log(`the gate exits with ${output.status}`);
  } finally {
    churn.stop();
  }
  const { verdict, details } = judge(output, mustBlock ? fault!.names : undefined);
  writeFileSync(join(folder, `${round}.json`), output.stdout);
  writeFileSync(join(folder, `${round}.log`), output.stderr);
  if (options.keep) await collect(options, `after-${round}.json`);

  // Whatever the gate said, the round counts only if it was what it was meant to be.
  if (!fault && !failureOf(lab)) {
    lab.instant = true;
    await lab.until(
      () => `the churn to end well: ${unhealthy(cluster).join(', ')}`,
      () => unhealthy(cluster).length === 0 && churn.hasEnded(),
    );
  }
  const failure = failureOf(lab);
  if (failure) throw new Error(failure);
  if (fault && !persists) throw new Error('the API did not show the fault when the gate ended');
  return {
    verdict: isCoincidence && verdict === 'false block' ? 'coincidence' : verdict,
    details: [...(fault ? [fault.what] : []), ...(isStrict ? ['with --strict'] : []), ...details, ...(isOfTenants ? setAside(output) : [])],
  };
}

/** Every run has a control plane of its own. Its folder is kept unless all results are right. */
async function runScenario(options: Options): Promise<Partial<Record<Round, Result>>> {
  const { seed, folder, speed = 3 } = options;
  mkdirSync(join(folder, '.home/.kube'), { recursive: true });
  let lab: Lab | undefined;
  let cluster: Cluster | undefined;
  const rounds = roundsOf(options);
  const results: Partial<Record<Round, Result>> = {};
  try {
    lab = await startLab(speed);
    cluster = await planCluster(lab, seed);
    await createCluster(cluster);
    await grantRole(lab, folder);
    const { pick } = diceOf(seed, 'hosts');
    let host: Host | undefined;
    for (const round of rounds) {
      host = pick(cluster.workers.filter((other) => other !== host));
      results[round] = await runRound(
        cluster,
        options,
        round,
        rounds.length === 1 ? orderOf(cluster, seed) : { earlier: [], host, later: [] },
      );
    }
  } catch (error) {
    const details = [(error as Error).message, ...(lab?.plane.exited() ?? []).map((name) => `${name} exited`)];
    for (const round of rounds) results[round] ??= { verdict: 'lab failure', details };
  }
  cluster?.servers.stop();
  lab?.stop();
  const lines = Object.values(results).flatMap(({ verdict, details }) => [verdict, ...details]);
  writeFileSync(join(folder, 'actions.log'), [...(lab?.actions ?? []), ...lines, ''].join('\n'));
  const isRight = Object.values(results).every(({ verdict }) => verdict === 'right');
  // The kubectl of a gate that was stopped may still be writing its cache.
  await rm(isRight && !options.keep ? folder : join(folder, '.home'), { recursive: true, maxRetries: 10 });
  return results;
}

const ATTEMPTS = 3;

/** Repeats a run in which the lab itself failed. The first valid result of each round counts. */
export async function runSeed(options: Options, onResult: (round: Round, result: Result, folder: string) => void) {
  const results: Partial<Record<Round, Result>> = {};
  const isOpen = (round: Round) => (results[round]?.verdict ?? 'lab failure') === 'lab failure';
  const rounds = roundsOf(options);
  for (let attempt = 1; attempt <= ATTEMPTS && rounds.some(isOpen); attempt++) {
    const folder = attempt === 1 ? options.folder : `${options.folder}-attempt-${attempt}`;
    const latest = await runScenario({ ...options, folder });
    for (const round of rounds.filter(isOpen)) {
      results[round] = latest[round]!;
      onResult(round, latest[round]!, folder);
    }
  }
  return results as Record<Round, Result>;
}
