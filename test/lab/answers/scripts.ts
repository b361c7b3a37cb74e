/** Runs the script of `waves` on a generated cluster, and watches its EndpointSlices. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { CLIENT_SETTINGS, type ControlPlane } from '../controllers/control-plane.js';
import { actAsKubelet, isRunning, listAll, pathOf } from '../differential/cluster.js';
import { createCases, deleteCase, removePendingPods } from '../differential/observe.js';
import { startHosts } from '../scripts/hosts.js';
import { ask, caseWithServices, dumpCases } from './cases.js';

/** A pod takes several samples to start, so every gap is seen. */
const SAMPLE_MS = 250;
const START_MS = 1500;
/** The script's waits of 15 minutes time out after one. */
const SPEED = 15;

interface Slice {
  readonly metadata: { readonly labels: Record<string, string> };
  readonly endpoints: { readonly conditions: { readonly ready: boolean } }[] | null;
}

/** Acts as the kubelets until `isOver`, and returns the Services that had a ready endpoint and then none. */
async function watchServices(plane: ControlPlane, id: string, isOver: () => boolean) {
  const firstSeen = new Map<string, number>();
  const [served, emptied] = [new Set<string>(), new Set<string>()];
  for (; !isOver(); await pause(SAMPLE_MS)) {
    const slices = await plane.list<Slice>(pathOf('EndpointSlice', id));
    const ready = slices.filter(({ endpoints }) => endpoints?.some(({ conditions }) => conditions.ready));
    const names = ready.map(({ metadata }) => `${id}/${metadata.labels['kubernetes.io/service-name']}`);
    for (const name of served) if (!names.includes(name)) emptied.add(name);
    for (const name of names) served.add(name);
    for (const pod of await listAll(plane, [id], 'Pod')) {
      if (pod.spec.nodeName && !firstSeen.has(pod.metadata.uid)) firstSeen.set(pod.metadata.uid, Date.now());
      if (pod.metadata.deletionTimestamp || Date.now() - firstSeen.get(pod.metadata.uid)! >= START_MS) await actAsKubelet(plane, pod);
    }
  }
  return { served: served.size, emptied: [...emptied] };
}

export async function runWavesScript(plane: ControlPlane, seed: number) {
  const generated = caseWithServices(seed);
  const { id, nodes } = generated;
  await createCases(plane, [generated], [id]);
  await removePendingPods(plane, [id]);
  const names = nodes.map(({ metadata }) => metadata.name);
  const hosts = startHosts(plane, { down: () => undefined, up: () => undefined }, names);
  try {
    const { folder } = hosts;
    await dumpCases(plane, [id], folder);
    // A predicted outage that no order avoids is accepted, and checked like the others.
    const waves = (...flags: string[]) => ask(folder, 'waves', ...names, `${id}.json`, '--fail-on', 'never', ...flags);
    const answer = JSON.parse(waves('-f', 'json'));
    const script = waves('--emit', 'shell');
    if (script === '') return { answer, verdict: 'no script', why: waves() };
    const env = {
      PATH: [join(folder, 'bin'), join(folder, 'optional'), process.env.PATH].join(':'),
      HOME: folder,
      HOSTS: folder,
      KUBECONFIG: plane.kubeconfig,
      SPEED: `${SPEED}`,
      ...CLIENT_SETTINGS,
    };
    const child = spawn('bash', ['-c', script.replaceAll('--timeout=15m', '--timeout=1m'), 'script', '--yes', '--wait', '1m'], {
      cwd: folder,
      env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const watched = watchServices(plane, id, () => child.exitCode !== null || child.signalCode !== null);
    const [{ served, emptied }, stderr] = await Promise.all([watched, text(child.stderr), once(child, 'close')]);
    const harms: { result: string; target: string }[] = answer.waves.flatMap((wave: { harms: object[] }) => wave.harms);
    const unpredicted = emptied.filter((name) => !harms.some(({ result, target }) => result === 'downtime' && target === name));
    const isDone =
      child.exitCode === 0 && answer.waves.every((wave: { nodes: string[] }) => wave.nodes.every((node) => hosts.reboots.includes(node)));
    // The scheduler may place an evicted pod so that no remaining node is safe. The script must then stop, and leave the cluster whole.
    const isWhole = (await listAll(plane, [id], 'Node', 'Pod')).every((one) =>
      one.kind === 'Pod' ? isRunning(one) : !('unschedulable' in one.spec),
    );
    const isRefused = stderr.includes('FAILED: no remaining node may go') && isWhole && hosts.undrained.length === 0;
    const verdict = unpredicted.length > 0 ? 'UNPREDICTED OUTAGE' : isDone ? 'right' : isRefused ? 'refused' : 'the script stopped';
    const pods = isDone ? '' : (await plane.kubectl(['get', 'events', '-n', id, '--field-selector', 'reason=FailedScheduling'])).out;
    const dump = () => readFileSync(join(folder, `${id}.json`), 'utf8');
    const before = dump();
    await dumpCases(plane, [id], folder);
    return {
      answer,
      dumps: { before, after: dump() },
      verdict,
      served,
      emptied,
      unpredicted,
      stderr: isDone
        ? ''
        : [...(stderr.match(/^premortem: waiting: .*/gm) ?? []).slice(-3), stderr.slice(-600), pods.slice(-1200)].join('\n'),
    };
  } finally {
    await hosts.stop();
    await deleteCase(plane, id);
  }
}
