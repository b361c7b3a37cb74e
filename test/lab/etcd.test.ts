/**
 * Stops, starts, removes and adds real etcd members. After each step, the simulation must have predicted whether etcd accepts writes and
 * whether it refuses the membership change. Skipped, with the reason, if etcd is missing.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { freePort } from '../ports.js';
import { of, timelineOf } from '../engine/simulate/timeline.js';

const test = suite('lab: members of etcd');

type Step = readonly ['stop' | 'start' | 'remove' | 'add', member: number];

const CASES: Readonly<Record<string, readonly [members: number, ...steps: Step[]]>> = {
  'removing a running member is refused while another one is down': [3, ['stop', 1], ['remove', 2]],
  'removing the stopped member is allowed': [3, ['stop', 1], ['remove', 1], ['stop', 2]],
  'a member that is removed and added again counts for the quorum': [3, ['remove', 1], ['add', 1], ['stop', 2]],
  'no member can be removed once the quorum is lost': [3, ['stop', 1], ['stop', 2], ['remove', 1]],
  'five members tolerate two failures, but not three': [5, ['stop', 1], ['stop', 2], ['stop', 3], ['start', 1]],
  'adding a member while another one is down behaves as predicted': [4, ['remove', 1], ['stop', 2], ['add', 1]],
};

/** As long as etcd takes to count a member that is back (`HealthInterval` of 5 s), and a leader to be found. */
const SETTLE_MS = 8000;

const version = /\d+\.\d+\.\d+/.exec(spawnSync('etcd', ['--version'], { encoding: 'utf8', timeout: 20_000 }).stdout ?? '')?.[0];

/** What is seen or said of a plan: after each step whether writes are taken, up to the step that is refused. */
type StepOutcomes = readonly (boolean | 'refused')[];

function predicted([members, ...steps]: (typeof CASES)[string]): StepOutcomes {
  const at = (index: number) => `id: s${index}, wait: 5m`;
  const written = steps.map(([what, member], index) => {
    const node = `node: cp-${member}`;
    if (what === 'stop') return `{ ${at(index)}, action: shutdown, ${node}, mode: abrupt, duration: 1m }`;
    if (what === 'start') return `{ ${at(index)}, action: start, ${node}, duration: 1m }`;
    return `{ ${at(index)}, action: etcd-member, operation: ${what}, ${node}, duration: 1m }`;
  });
  const timeline = timelineOf({
    masters: members,
    balancers: '',
    more: `  etcd: { topology: stacked, version: ${version} }`,
    steps: written,
  });
  const lost = of(timeline, 'etcd-no-quorum').filter(({ certainty }) => certainty !== 'possible');
  return timeline.steps.map(({ step, to }) => {
    if (timeline.stuck?.step === step.id) return 'refused';
    const settled = to + 4 * 60_000;
    return !lost.some((impact) => impact.from <= settled && (impact.to === null || impact.to > settled));
  });
}

async function measured([members, ...steps]: (typeof CASES)[string]): Promise<StepOutcomes> {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-etcd-'));
  const ports = await Promise.all(Array.from({ length: 2 * members }, freePort));
  const client = (member: number) => `http://127.0.0.1:${ports[2 * member - 2]}`;
  const peer = (member: number) => `http://127.0.0.1:${ports[2 * member - 1]}`;
  const all = Array.from({ length: members }, (_, index) => index + 1);
  const listed = new Set(all);
  const running = new Map<number, ChildProcess>();
  const start = (member: number, cluster: string, state: 'new' | 'existing') => {
    const flags = {
      name: `m${member}`,
      'data-dir': join(folder, `${member}`),
      'listen-client-urls': client(member),
      'advertise-client-urls': client(member),
      'listen-peer-urls': peer(member),
      'initial-advertise-peer-urls': peer(member),
      'initial-cluster': cluster,
      'initial-cluster-state': state,
      'heartbeat-interval': '200',
      'election-timeout': '2000',
    };
    running.set(
      member,
      spawn(
        'etcd',
        Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`),
        { stdio: 'ignore' },
      ),
    );
  };
  const stop = (member: number) => {
    running.get(member)?.kill('SIGKILL');
    running.delete(member);
  };
  const ctl = (...args: readonly string[]): Promise<string | undefined> =>
    new Promise((done) => {
      const endpoints = [...running.keys()].filter((member) => listed.has(member)).map(client);
      const child = spawn('etcdctl', [`--endpoints=${endpoints.join(',')}`, '--command-timeout=5s', ...args], {
        stdio: ['ignore', 'pipe', 'ignore'],
        env: { ...process.env, ETCDCTL_API: '3' },
      });
      let log = '';
      child.stdout.setEncoding('utf8').on('data', (text: string) => (log += text));
      child.on('close', (status) => done(status === 0 ? log : undefined));
    });
  const writes = async () => (await ctl('put', 'key', 'value')) !== undefined || (await ctl('put', 'key', 'value')) !== undefined;
  async function change([what, member]: Step): Promise<boolean> {
    if (what === 'stop') stop(member);
    else if (what === 'start') start(member, initial, 'existing');
    else if (what === 'add') {
      const cluster = /ETCD_INITIAL_CLUSTER="([^"]*)"/.exec(
        (await ctl('member', 'add', `m${member}`, `--peer-urls=${peer(member)}`)) ?? '',
      )?.[1];
      if (cluster === undefined) return false;
      listed.add(member);
      start(member, cluster, 'existing');
    } else {
      // A member that is removed exits, possibly before it has replied: only the list says whether it is gone.
      const entry = (list: string | undefined) => list?.split('\n').find((line) => line.includes(peer(member)));
      const id = entry(await ctl('member', 'list'))?.split(',')[0];
      if (id === undefined || (await ctl('member', 'remove', id)) === undefined) {
        const list = await ctl('member', 'list');
        if (list === undefined || entry(list) !== undefined) return false;
      }
      listed.delete(member);
      stop(member);
      rmSync(join(folder, `${member}`), { recursive: true, force: true });
    }
    return true;
  }
  const initial = all.map((member) => `m${member}=${peer(member)}`).join(',');
  try {
    for (const member of all) start(member, initial, 'new');
    for (let tries = 0; !(await writes()); tries++) if (tries === 20) throw new Error('etcd did not start in time');
    await pause(SETTLE_MS);
    const course: (boolean | 'refused')[] = [];
    for (const step of steps) {
      // On a busy machine a member may answer too late: what is refused is refused again.
      if (!(await change(step)) && !(await pause(SETTLE_MS), await change(step))) return [...course, 'refused'];
      await pause(SETTLE_MS);
      course.push(await writes());
    }
    return course;
  } finally {
    for (const member of all) stop(member);
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

const reason = version === undefined ? 'no etcd' : undefined;
let measurements: readonly Promise<StepOutcomes>[] = [];
// They wait most of the time: side by side.
test.before(() => {
  measurements = reason === undefined ? Object.values(CASES).map(measured) : [];
});
for (const [index, [description, given]] of Object.entries(CASES).entries()) {
  if (reason !== undefined) test.skip(`${description}: ${reason}`, () => undefined);
  else
    test(description, async () => {
      const [thought, seen] = [predicted(given), await measurements[index]!];
      console.log(`  ${description}: ${seen.join(', ')}`);
      assert.equal(seen, thought);
    });
}

test.run();
