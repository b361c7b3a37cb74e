/** Runs the cases of the job on standard input in one new cluster. Each command runs in the PID namespace of its node. */
import { execFile } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { SERVERS } from '../traffic/network.js';
import { startCluster } from '../traffic/patch/cluster.js';
import { startHosts } from '../traffic/patch/hosts.js';
import { tagOf } from '../traffic/patch/images.js';
import { untilNone } from '../traffic/until.js';
import { lineOf, LOOPS, POLLS, SHAPE } from './cases.js';
import { secondsBetween, startProbe } from './probe.js';
import { appendTrial } from './recording.js';

/** Longer than the kubelet's `fileCheckFrequency`, so that a late restart is seen. */
const OBSERVE_MS = 25_000;
/** Longer than HAProxy takes to mark a member up. */
const STABLE_MS = 6000;
const LIMIT_SECONDS = 600;

const { names, folder, file } = (await json(process.stdin)) as { names: readonly string[]; folder: string; file: string };

const job = { shape: SHAPE, way: 'plain', nodes: [], folder } as const;
const { machines, powerOn } = await startCluster(job);
startHosts(job, machines, powerOn);
copyFileSync(new URL('crictl.sh', import.meta.url), join(folder, 'bin/crictl'));
const version = tagOf(SHAPE, 'kube-apiserver');
const apiServers = SERVERS.map((node) => startProbe(node, 'kube-apiserver'));
const kubelets = SERVERS.map((node) => startProbe(node, 'kubelet'));

async function bash(script: string, node?: string) {
  const env = { ...process.env, PATH: `${folder}/bin:${process.env.PATH}`, n: node };
  const { stdout } = await promisify(execFile)('bash', ['--norc', '-c', script], { env, timeout: LIMIT_SECONDS * 1000 });
  return stdout.trim();
}

const untilStable = () =>
  untilNone('not ready', LIMIT_SECONDS, () => {
    const unstable = [...apiServers, ...kubelets].filter((probe) => !probe.isReadyFor(STABLE_MS));
    return Promise.resolve(unstable.map(({ name }) => name));
  });

async function recordSingle(way: string, node: string) {
  const component = way === 'kubelet' ? 'kubelet' : 'kube-apiserver';
  const newestProcess = () => bash(`ssh $n 'pgrep -xn ${component} || true'`, node);
  const old = await newestProcess();
  await untilStable();
  const zero = performance.now();
  await bash(lineOf(way), node);
  const returned = secondsBetween(zero, performance.now());
  const observed = pause(OBSERVE_MS);
  await bash(POLLS[component], node);
  const pollPassed = secondsBetween(zero, performance.now());
  const passedOnOld = [old, ''].includes(await newestProcess());
  await observed;
  await untilStable();
  const index = SERVERS.indexOf(node);
  const apiGaps = apiServers[index].gapsSince(zero);
  const gaps = component === 'kubelet' ? { gaps: kubelets[index].gapsSince(zero), apiGaps } : { gaps: apiGaps };
  const restarted = (await newestProcess()) !== old;
  return { returned, pollPassed, passedOnOld, restarted, ...gaps };
}

async function recordLoop(script: string) {
  await untilStable();
  const zero = performance.now();
  await bash(script);
  const returned = secondsBetween(zero, performance.now());
  await pause(OBSERVE_MS);
  await untilStable();
  const servers = apiServers.map((probe) => probe.gapsSince(zero));
  const refused = apiServers.map((probe) => probe.refusalsSince(zero));
  return { returned, servers, refused, script };
}

/** A kubelet delays the second restart of a container. A new kubelet has forgotten the first. */
async function resetBackOff(nodes: readonly string[]) {
  for (const node of nodes) await bash(`${lineOf('kubelet')} && ${POLLS.kubelet}`, node);
}

for (const [index, name] of names.entries()) {
  const node = SERVERS[index % SERVERS.length];
  const isLoop = name in LOOPS;
  const measured = isLoop ? await recordLoop(LOOPS[name]) : await recordSingle(name, node);
  appendTrial(file, { name, version, load: loadavg()[0], ...measured });
  console.log(`${Math.round(process.uptime())} s: ${name} is recorded`);
  await resetBackOff(isLoop ? SERVERS : [node]);
}
process.exit(0);
