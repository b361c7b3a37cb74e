/** Summarises the trials, and compares each loop with what `lint` predicts for its script. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { addressOf, BRIDGE_ADDRESS, SERVERS } from '../traffic/network.js';
import { haproxyConfigOf } from '../traffic/patch/ingress.js';
import { nodesOf } from '../traffic/patch/shape.js';
import { premortem } from '../traffic/premortem.js';
import { SHAPE } from './cases.js';
import type { Gap, Loop, Single } from './recording.js';

const rangeOf = (times: readonly number[]) =>
  times.length > 0 ? `${Math.min(...times).toFixed(1)}-${Math.max(...times).toFixed(1)} s` : 'never';

/** Describes the trials of one way. */
export function describeSingles(trials: readonly Single[]): string {
  const restarts = trials.filter(({ restarted }) => restarted);
  const interruptions = restarts.map(({ gaps }) => gaps).filter(({ length }) => length > 0);
  const stale = restarts.filter(({ passedOnOld }) => passedOnOld);
  return [
    `${trials[0].name}: restarted in ${restarts.length} of ${trials.length}`,
    `returned ${rangeOf(trials.map(({ returned }) => returned))}`,
    `down ${rangeOf(interruptions.map((gaps) => gaps[0][0]))}`,
    `back ${rangeOf(interruptions.map((gaps) => gaps.at(-1)![1]))}`,
    `poll passed on the old process in ${stale.length} of ${restarts.length}`,
  ].join('; ');
}

function intersect(left: readonly Gap[], right: readonly Gap[]): Gap[] {
  const pairs = left.flatMap((a) => right.map((b): Gap => [Math.max(a[0], b[0]), Math.min(a[1], b[1])]));
  return pairs.filter(([from, to]) => from < to);
}

const secondsInCommon = (servers: Loop['servers']) => servers.reduce(intersect).reduce((sum, [from, to]) => sum + to - from, 0);

const haveOverlap = (servers: Loop['servers']) =>
  servers.some((gaps, index) => intersect(gaps, servers.slice(index + 1).flat()).length > 0);

/** A running server also fails probes when the machine stalls. Only one that restarts refuses connections. */
const restartGapsOf = ({ servers, refused }: Loop) =>
  servers.map((gaps, index) => gaps.filter((gap) => intersect([gap], refused[index]).length > 0));

const inventoryOf = (version: string) => ({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ClusterInventory',
  metadata: { name: 'lab' },
  spec: {
    kubernetesVersion: version,
    controlPlane: { endpoint: `${BRIDGE_ADDRESS}:6443`, installer: 'kubeadm' },
    etcd: { topology: 'stacked' },
    nodes: nodesOf(SHAPE).map((name) => ({
      name,
      roles: [SERVERS.includes(name) ? 'control-plane' : 'worker'],
      internalIP: addressOf(name),
      kubeletVersion: version,
      kubeProxyVersion: version,
    })),
  },
});

async function predictOutages({ script, version }: Loop): Promise<{ severity: string; message: string }[]> {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-restarts-'));
  const files = { 'loop.sh': script, 'inventory.json': JSON.stringify(inventoryOf(version)), 'haproxy.cfg': haproxyConfigOf(SHAPE) };
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const paths = Object.keys(files).map((name) => join(folder, name));
    const { findings } = JSON.parse(await premortem('lint', ...paths, '-f', 'json'));
    return findings.filter(({ rule }) => rule === 'outage/api-unavailable');
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Compares the trials of one script. An outage needs a finding, and an error needs an outage in at least one trial. */
export async function compareLoops(trials: readonly Loop[]) {
  const outages = trials.map((trial) => secondsInCommon(restartGapsOf(trial))).filter((seconds) => seconds > 0);
  const unready = trials.map(({ servers }) => secondsInCommon(servers)).filter((seconds) => seconds > 0);
  const refusals = trials.map(({ refused }) => secondsInCommon(refused)).filter((seconds) => seconds > 0);
  const overlapping = trials.filter((trial) => haveOverlap(restartGapsOf(trial)));
  const findings = await predictOutages(trials[0]);
  const occurred = outages.length > 0;
  const agrees = occurred ? findings.length > 0 : findings.every(({ severity }) => severity !== 'error');
  const fault = occurred ? 'the outage was not predicted' : 'the predicted outage did not occur';
  const lines = [
    `${trials[0].name}: ${agrees ? 'agrees' : fault}`,
    `no server ready: ${unready.length} of ${trials.length}, ${rangeOf(unready)}`,
    `all restarting: ${outages.length} of ${trials.length}, ${rangeOf(outages)}`,
    `no server listening: ${refusals.length} of ${trials.length}, ${rangeOf(refusals)}`,
    `two or more restarting: ${overlapping.length} of ${trials.length}`,
    `predicted: ${findings.map(({ severity, message }) => `${message} (${severity})`).join('; ') || 'no outage'}`,
  ];
  return { text: lines.join('\n  '), agrees };
}
