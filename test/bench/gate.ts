/** What a poll of the gate costs beside a parse of the dump, and whether memory grows from poll to poll. kubectl's own time is left out. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import '../../src/plugins/registry/all.js';
import type { Kubectl } from '../../src/cli/collect/kubectl.js';
import { liveCluster } from '../../src/cli/gate/live-cluster.js';
import { ownChecksOf } from '../../src/cli/gate/own-checks.js';
import { watchRollout } from '../../src/cli/gate/watch.js';
import { clusterStateOf } from '../../src/maintenance/gate/state.js';
import { eventsBetween } from '../../src/maintenance/gate/watch/view.js';
import { loadConfiguration } from '../../src/project/config/settings.js';
import { createGate } from '../../src/maintenance/gate/gate.js';
import { NO_PROGRESS } from '../../src/model/progress.js';
import type { Item } from '../maintenance/gate/cluster.js';
import { resourceOf } from '../maintenance/gate/compare.js';
import { clusterObjects } from './production-cluster.js';
import { today } from '../../src/project/system/today.js';

/** A pipe delivers so many characters at a time. */
const CHUNK = 65_536;

export function fakeCluster(workers: number, verbose: boolean) {
  const objects = [...clusterObjects({ workers, mixed: true, verbose })].map((object: Item, index) => ({
    ...object,
    metadata: { ...object.metadata, uid: `uid-${index}`, resourceVersion: '1' },
  }));
  for (const { status } of objects.filter(({ kind }) => kind === 'Node')) status.nodeInfo.bootID = 'first';
  const entries = objects.map((object) => ({ object, name: resourceOf(object).name, text: JSON.stringify(object, undefined, 4) }));
  const outputs = new Map<string, string[]>();
  const listOf = (some: typeof entries) => `{"items": [${some.map(({ text }) => text).join(',\n')}]}`;
  const kubectl: Kubectl = ([verb, names = '', ...flags], print) => {
    if (verb === 'version') print('{"serverVersion": {"gitVersion": "v1.34.2"}}');
    if (!flags.includes('--all-namespaces') || flags.includes('--no-headers')) return Promise.resolve(undefined);
    if (!outputs.has(names)) {
      const text = Buffer.from(listOf(entries.filter(({ name }) => names.split(',').includes(name))));
      outputs.set(
        names,
        Array.from({ length: Math.ceil(text.length / CHUNK) }, (_, index) => text.toString('utf8', index * CHUNK, (index + 1) * CHUNK)),
      );
    }
    for (const chunk of outputs.get(names)!) print(chunk);
    return Promise.resolve(undefined);
  };
  /** Replaces a pod by one with another name, and reboots a node. */
  function churn(poll: number) {
    const pick = (name: string) => entries.filter((entry) => entry.name === name).at(poll % workers)!;
    const [pod, node] = [pick('pods'), pick('nodes')];
    Object.assign(pod.object.metadata, { name: `new-${poll}`, uid: `new-${poll}` });
    node.object = structuredClone(node.object);
    node.object.metadata.resourceVersion = `${poll + 2}`;
    node.object.status.nodeInfo.bootID = `boot-${poll}`;
    for (const entry of [pod, node]) entry.text = JSON.stringify(entry.object, undefined, 4);
    outputs.clear();
  }
  /** Gives the first workers a new boot ID. */
  function reboot(count: number) {
    for (const entry of entries
      .filter(({ name, object }) => name === 'nodes' && object.metadata.name.startsWith('worker-'))
      .slice(0, count)) {
      entry.object.status.nodeInfo.bootID = 'second';
      entry.text = JSON.stringify(entry.object, undefined, 4);
    }
    outputs.clear();
  }
  return { kubectl, churn, reboot, dump: () => Buffer.from(listOf(entries)).toString() };
}

async function gateOver(kubectl: Kubectl, node: string | undefined, now: () => number) {
  const gateSince = (since: Item) =>
    createGate(
      {
        question: { node, commands: [], since },
        options: {},
        config: loadConfiguration(undefined, '.'),
        ruleset: { rules: [] },
        today,
      } as Item,
      since,
    );
  const first = await liveCluster(kubectl, { ...gateSince(undefined), isBaseline: true }, now, NO_PROGRESS).observe();
  const text = JSON.stringify(first.snapshot);
  return () => {
    const gate = gateSince(clusterStateOf('before.json', JSON.parse(text)));
    return { gate, cluster: liveCluster(kubectl, gate, now, NO_PROGRESS) };
  };
}

export async function cpuTime(work: () => unknown) {
  const started = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(started);
  return (user + system) / 1000;
}
export const median = (numbers: number[]) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1]!;

/** `verbose`: the pods have the fields of real ones. Without it, nearly every field is kept, which is the worst case. */
export async function gatePolls(workers: number, verbose: boolean) {
  const { kubectl, dump } = fakeCluster(workers, verbose);
  const text = dump();
  for (const node of [undefined, 'worker-1']) {
    const open = await gateOver(kubectl, node, Date.now);
    const [parses, firsts, laters] = [[], [], []] as [number[], number[], number[]];
    for (let round = 0; round < 5; round++) {
      const { gate, cluster } = open();
      const poll = async () => gate.compare(await cluster.observe());
      parses.push(await cpuTime(() => JSON.parse(text)));
      firsts.push(await cpuTime(poll));
      laters.push(await cpuTime(poll));
    }
    const ratio = (times: number[]) => (median(times) / median(parses)).toFixed(1);
    const size = `${workers} workers, ${(text.length / 1e6).toFixed(0)} MB parsed in ${median(parses).toFixed(0)} ms`;
    console.log(`poll ${node ? 'with' : 'without'} NODE / parse: first ${ratio(firsts)}, later ${ratio(laters)}, at most 8 (${size})`);
  }
}

export async function gateMemory(polls: number) {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc');
  const { kubectl, churn } = fakeCluster(10, false);
  let [time, count] = [Date.UTC(2026, 0), 0];
  const clock = { now: () => time, sleep: (ms: number) => Promise.resolve(void (time += ms)) };
  const open = await gateOver(kubectl, undefined, clock.now);
  const timing = { wait: Number.POSITIVE_INFINITY, settle: 60_000, interval: 10_000 };
  const heaps: string[] = [];
  await watchRollout({ ...open(), ownChecks: ownChecksOf([], []), timing, clock }, undefined, (rollout, earlier) => {
    eventsBetween(earlier, rollout);
    churn(count++);
    if (count % (polls / 10) === 0) {
      collectGarbage();
      heaps.push((process.memoryUsage().heapUsed / 2 ** 20).toFixed(1));
    }
    if (count === polls) Object.assign(rollout, { result: 'passed' });
  });
  console.log(`heap in MiB after every ${polls / 10} polls of a watch: ${heaps.join(' ')}`);
}
