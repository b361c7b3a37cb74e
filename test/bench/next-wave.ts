/** What a decision of `waves --next` costs beside a poll of the gate, in CPU time on the same cluster. kubectl's own time is left out. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { collectSnapshot } from '../../src/cli/collect/cluster.js';
import type { Kubectl } from '../../src/cli/collect/kubectl.js';
import { liveCluster } from '../../src/cli/gate/live-cluster.js';
import { snapshotParts } from '../../src/input/collect/snapshot.js';
import { openGate } from '../../src/project/maintenance/open-gate.js';
import { NO_PROGRESS } from '../../src/model/progress.js';
import type { Item } from '../maintenance/gate/cluster.js';
import { cpuTime, fakeCluster, median } from './gate.js';
import { openRollout } from '../../src/project/maintenance/open-rollout.js';
import '../../src/plugins/registry/all.js';

const [LIMIT, ROUNDS] = [2, 3];
const SINCE = 'before.json';
const open = (since: string | undefined, node?: string) => openGate([], { node, since, current: undefined }, NO_PROGRESS);

/** A first poll, as in a new process. With a node, it includes the simulation of that node's drain and reboot. */
async function poll(kubectl: Kubectl, node?: string) {
  const gate = await open(SINCE, node);
  const cluster = liveCluster(kubectl, gate, Date.now, NO_PROGRESS);
  return cpuTime(async () => {
    const { comparison, verdict } = gate.compare(await cluster.observe());
    if (node) gate.checkStep(cluster.snapshot(), comparison!, verdict);
  });
}

/** A first poll, and the choice of the wave that follows it. */
async function decision(kubectl: Kubectl) {
  const work = { reboots: true, commands: [] };
  const request = { work, names: [], skipped: [], paths: [], options: {}, isMarked: false, isInPlace: false, prepares: false };
  const { gate, decide } = openRollout(await open(SINCE), request as Item, NO_PROGRESS);
  const cluster = liveCluster(kubectl, { ...gate, isSimulated: true }, Date.now, NO_PROGRESS);
  let nodes = 0;
  const time = await cpuTime(async () => {
    const answer = await decide(gate.compare(await cluster.observe()).verdict, cluster.snapshot);
    if (answer.status !== 'go') throw new Error(`the answer is "${answer.status}", so no wave was chosen`);
    nodes = answer.nodes.length;
  });
  return { time, nodes };
}

export async function waveDecisions(folder: string, workers: number) {
  // Both commands read the files of the working directory.
  mkdirSync(join(folder, 'rollout'));
  process.chdir(join(folder, 'rollout'));
  const { kubectl, reboot } = fakeCluster(workers, true);
  const scope = { kubelets: () => false, secretNames: false, metrics: false };
  writeFileSync(SINCE, snapshotParts(await collectSnapshot(kubectl, (await open(undefined)).resources, scope, NO_PROGRESS)).join(''));
  for (const [wave, done] of Object.entries({ first: 0, middle: workers >> 1 })) {
    reboot(done);
    const [polls, pollsWithNode, decisions] = [[], [], []] as [number[], number[], { time: number; nodes: number }[]];
    for (let round = 0; round < ROUNDS; round++) {
      polls.push(await poll(kubectl));
      pollsWithNode.push(await poll(kubectl, `worker-${workers}`));
      decisions.push(await decision(kubectl));
    }
    const ours = median(decisions.map(({ time }) => time));
    const ratio = (times: number[]) =>
      `${(ours / median(times)).toFixed(1)} (${median(times).toFixed(0)} ms), at most ${LIMIT}: ${ours <= LIMIT * median(times) ? 'ok' : 'TOO MUCH'}`;
    console.log(`${wave} wave, ${decisions[0]!.nodes} of ${workers} workers, decided in ${ours.toFixed(0)} ms`);
    console.log(`  decision / poll without NODE: ${ratio(polls)}\n  decision / poll with NODE:    ${ratio(pollsWithNode)}`);
  }
}
