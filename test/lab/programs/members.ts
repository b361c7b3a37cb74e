/**
 * Changes a sound procedure on three etcd members at random, runs it on real members, and lints it as a script. The members listen on
 * loopback addresses. A run is harmful if etcd refuses a write after some step, or if a member lacks an accepted write at the end.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { choicesOf, type Comparison, lintFiles } from './tally.js';

type Verb = 'stop' | 'start' | 'wait' | 'remove' | 'add' | 'wipe' | 'existing' | 'save' | 'copy' | 'restore';
type Operation = readonly [verb: Verb, member: number];

const MEMBERS = [1, 2, 3];
const onEach = (...verbs: Verb[]): Operation[] => MEMBERS.flatMap((member) => verbs.map((verb): Operation => [verb, member]));
const on = (member: number, ...verbs: Verb[]): Operation[] => verbs.map((verb) => [verb, member]);

const PROCEDURES: readonly (readonly Operation[])[] = [
  onEach('stop', 'start', 'wait'),
  [...on(2, 'stop', 'start', 'wait'), ...on(3, 'stop', 'start', 'wait')],
  [...on(1, 'save'), ...on(3, 'stop', 'remove', 'wipe', 'existing', 'add', 'start', 'wait')],
  [...on(1, 'save'), ...on(3, 'remove', 'stop'), ...on(2, 'stop', 'start', 'wait')],
  [
    ...on(1, 'save'),
    ...on(2, 'copy'),
    ...on(3, 'copy'),
    ...onEach('stop'),
    ...onEach('wipe', 'restore'),
    ...onEach('start'),
    ...on(1, 'wait'),
  ],
];

function generateOperations(seed: number): Operation[] {
  const { below, pick } = choicesOf(seed);
  const operations = [...pick(PROCEDURES)];
  for (let changes = below(3); changes > 0; changes--) {
    const [operation] = operations.splice(below(operations.length), 1);
    const others: Operation[][] = [
      [],
      [operation!],
      [[operation![0], pick(MEMBERS)]],
      [operation!, [pick(['stop', 'wipe', 'remove', 'save'] as const), pick(MEMBERS)]],
    ];
    operations.splice(below(operations.length + 1), 0, ...pick(others));
  }
  return operations;
}

/** Each process has its own addresses, because a peer needs the default port. */
const addressOf = (member: number): string => `127.${100 + ((process.pid >> 8) % 100)}.${process.pid & 255}.${member}`;
const nameOf = (member: number): string => `etcd-${member}`;
const peerOf = (member: number): string => `http://${addressOf(member)}:2380`;
const clientOf = (member: number): string => `http://${addressOf(member)}:2379`;
const initialCluster = (members: readonly number[]): string => members.map((one) => `${nameOf(one)}=${peerOf(one)}`).join();
/** The member through which another is removed or added. */
const otherThan = (member: number): number => (member === 1 ? 2 : 1);
const restoreFlags = (member: number): string =>
  `--name ${nameOf(member)} --initial-cluster ${initialCluster(MEMBERS)} --initial-advertise-peer-urls ${peerOf(member)}`;

function lineOf([verb, member]: Operation): string {
  const ssh = `ssh ${nameOf(member)} sudo`;
  const etcdctl = `ssh ${nameOf(otherThan(member))} sudo etcdctl`;
  return {
    stop: `${ssh} systemctl stop etcd`,
    start: `${ssh} systemctl start --no-block etcd`,
    wait: `until ${etcdctl} endpoint health --cluster; do sleep 5; done`,
    remove: `id=$(${etcdctl} member list | grep ${nameOf(member)} | cut -d, -f1)\n${etcdctl} member remove "$id"`,
    add: `${etcdctl} member add ${nameOf(member)} --peer-urls=${peerOf(member)}`,
    wipe: `${ssh} rm -rf /var/lib/etcd`,
    existing: `${ssh} sed -i 's/ETCD_INITIAL_CLUSTER_STATE=.*/ETCD_INITIAL_CLUSTER_STATE=existing/' /etc/etcd.env`,
    save: `${ssh} etcdctl snapshot save /var/backups/etcd.db`,
    copy: `scp -3 etcd-1:/var/backups/etcd.db ${nameOf(member)}:/var/backups/etcd.db`,
    restore: `${ssh} etcdctl snapshot restore /var/backups/etcd.db --data-dir /var/lib/etcd ${restoreFlags(member)}`,
  }[verb];
}

const CLUSTER = JSON.stringify({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ClusterInventory',
  metadata: { name: 'lab' },
  spec: {
    kubernetesVersion: 'v1.34.3',
    nodes: [...MEMBERS.map((n) => ({ name: `cp-${n}`, roles: ['control-plane'] })), { name: 'worker', count: 2 }],
    etcd: { topology: 'external', members: MEMBERS.map((n) => ({ name: nameOf(n), address: addressOf(n) })) },
  },
});

/** Undefined if etcdctl fails. */
async function etcdctl(members: readonly number[], ...args: string[]): Promise<string | undefined> {
  const flags = [`--endpoints=${members.map(clientOf).join()}`, '--dial-timeout=500ms', '--command-timeout=1s'];
  return promisify(execFile)('etcdctl', [...flags, ...args]).then(
    ({ stdout }) => stdout,
    () => undefined,
  );
}

async function eventually(attempts: number, attempt: () => Promise<string | undefined>): Promise<string | undefined> {
  const result = await attempt();
  if (result !== undefined || attempts === 1) return result;
  await pause(400);
  return eventually(attempts - 1, attempt);
}

function createMembers(folder: string) {
  const processes = new Map<number, ChildProcess>();
  const existing = new Set<number>();
  const listed = new Set(MEMBERS);
  const dataOf = (member: number): string => join(folder, nameOf(member));
  const snapshotOf = (member: number): string => `${dataOf(member)}.db`;
  const running = (): number[] =>
    [...processes].filter(([, child]) => (child.exitCode ?? child.signalCode) === null).map(([member]) => member);

  function start(member: number): void {
    if (running().includes(member)) return;
    const flags = {
      name: nameOf(member),
      'data-dir': dataOf(member),
      'listen-client-urls': clientOf(member),
      'advertise-client-urls': clientOf(member),
      'listen-peer-urls': peerOf(member),
      'initial-advertise-peer-urls': peerOf(member),
      'initial-cluster': initialCluster(MEMBERS),
      'initial-cluster-state': existing.has(member) ? 'existing' : 'new',
      'heartbeat-interval': 50,
      'election-timeout': 300,
    };
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    processes.set(member, spawn('etcd', args, { stdio: 'ignore' }));
  }

  async function stop(member: number): Promise<void> {
    const child = processes.get(member);
    if (running().includes(member) && child!.kill('SIGKILL')) await once(child!, 'exit');
  }

  /** etcd refuses a change of members until they have been connected for five seconds, so it is repeated. */
  async function changeMembers(member: number, ...args: string[]): Promise<boolean> {
    const isChanged = (await eventually(16, () => etcdctl([otherThan(member)], 'member', ...args))) !== undefined;
    if (isChanged) listed[args[0] === 'add' ? 'add' : 'delete'](member);
    return isChanged;
  }

  /** False if the command fails, which ends the script. */
  async function perform([verb, member]: Operation): Promise<boolean> {
    if (verb === 'start') start(member);
    else if (verb === 'stop') await stop(member);
    else if (verb === 'existing') existing.add(member);
    else if (verb === 'wipe') rmSync(dataOf(member), { recursive: true, force: true });
    else if (verb === 'wait')
      return (await eventually(5, () => etcdctl([otherThan(member)], 'endpoint', 'health', '--cluster'))) !== undefined;
    else if (verb === 'add') return changeMembers(member, 'add', nameOf(member), `--peer-urls=${peerOf(member)}`);
    else if (verb === 'save')
      return running().includes(member) && (await etcdctl([member], 'snapshot', 'save', snapshotOf(member))) !== undefined;
    else if (verb === 'restore')
      return (
        (await etcdctl(
          [member],
          'snapshot',
          'restore',
          snapshotOf(member),
          '--data-dir',
          dataOf(member),
          ...restoreFlags(member).split(' '),
        )) !== undefined
      );
    else if (verb === 'remove') {
      const line = (await etcdctl([otherThan(member)], 'member', 'list'))?.split('\n').find((one) => one.includes(nameOf(member)));
      return line !== undefined && changeMembers(member, 'remove', line.split(',')[0]!);
    } else if (!existsSync(snapshotOf(1))) return false;
    else copyFileSync(snapshotOf(1), snapshotOf(member));
    return true;
  }

  const write = (key: string) => eventually(5, async () => (running().length > 0 ? etcdctl(running(), 'put', key, 'written') : undefined));

  /** A restart shows what a member has on its disk. */
  async function lacksKey(member: number, key: string): Promise<boolean> {
    if (!running().includes(member) || !listed.has(member)) return false;
    await stop(member);
    start(member);
    return (await eventually(10, async () => (await etcdctl([member], 'get', key)) || undefined)) === undefined;
  }

  return { start, stop, perform, write, lacksKey };
}

async function harmOf(operations: readonly Operation[]): Promise<string | undefined> {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-members-'));
  const { start, stop, perform, write, lacksKey } = createMembers(folder);
  try {
    for (const member of MEMBERS) start(member);
    if (!(await perform(['wait', 1])) && !(await perform(['wait', 1]))) throw new Error('etcd does not start');
    for (const [index, operation] of operations.entries()) {
      if (!(await perform(operation))) break;
      if ((await write(`step-${index}`)) === undefined) return `no quorum after step ${index + 1}`;
    }
    await write('last');
    for (const member of MEMBERS) if (await lacksKey(member, 'last')) return `${nameOf(member)} has lost its data`;
    return undefined;
  } finally {
    await Promise.all(MEMBERS.map(stop));
    rmSync(folder, { recursive: true, force: true });
  }
}

export async function compareMembers(seed: number): Promise<Comparison> {
  const operations = generateOperations(seed);
  const { status, findings } = lintFiles({
    'plan.sh': `set -euo pipefail\n${operations.map(lineOf).join('\n')}\n`,
    'cluster.json': CLUSTER,
  });
  const alarm = status === 0 ? undefined : findings.map(({ rule }) => rule).join(', ');
  return { seed, text: operations.map((operation) => operation.join(' ')).join(', '), harm: await harmOf(operations), alarm };
}
