/**
 * Runs `k8s_drain` with generated arguments on a node of a real control plane, and lints the same task before a reboot. A run is harmful if
 * the task fails, or returns while a pod is still on the node. A stand-in for the kubelet starts pods after a second, and removes them at the end of their grace period.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { ControlPlane } from '../controllers/control-plane.js';
import { actAsKubelet, type ApiObject, create, isRunning, pathOf } from '../differential/cluster.js';
import { choicesOf, type Comparison, lintFiles } from './tally.js';

/** An `ansible-playbook` with kubernetes.core and its Python client. */
export const ANSIBLE = process.env.CURRENT_ANSIBLE ?? 'ansible-playbook';

export const hasDrainModule = (): boolean =>
  spawnSync(ANSIBLE.replace(/playbook$/, 'doc'), ['kubernetes.core.k8s_drain'], { encoding: 'utf8' }).stdout?.includes('delete_options') ===
  true;

function generateCase(seed: number) {
  const { below, pick } = choicesOf(seed);
  const sometimes = (): boolean => below(4) === 0;
  return {
    replicas: pick([1, 2]),
    grace: pick([1, 1, 12]),
    budget: pick([undefined, { maxUnavailable: 1 }, { maxUnavailable: 1 }, { maxUnavailable: 2 }]),
    hasEmptyDir: sometimes(),
    daemon: pick([undefined, { hasEmptyDir: false }, { hasEmptyDir: true }]),
    options: { ignore_daemonsets: below(8) > 0, delete_emptydir_data: below(2) === 0, wait_timeout: pick([4, 60, 60, 0]), wait_sleep: 1 },
    isRetried: below(2) === 0,
  };
}
type Case = ReturnType<typeof generateCase>;

const drainTask = ({ options, isRetried }: Case, name: string) => ({
  'kubernetes.core.k8s_drain': { name, delete_options: options },
  delegate_to: 'localhost',
  ...(isRetried && { register: 'drained', until: 'drained is succeeded', retries: 60, delay: 2 }),
});

const labelled = (id: string, name: string) => ({ name, labels: { lab: id, app: name } });
const podSpec = (hasEmptyDir: boolean, grace: number, nodeSelector: object) => ({
  containers: [{ name: 'main', image: 'main:1' }],
  terminationGracePeriodSeconds: grace,
  nodeSelector,
  ...(hasEmptyDir && { volumes: [{ name: 'cache', emptyDir: {} }] }),
});

async function createCluster(plane: ControlPlane, id: string, { replicas, grace, budget, hasEmptyDir, daemon }: Case): Promise<void> {
  const status = { conditions: [{ type: 'Ready', status: 'True' }], allocatable: { pods: '20' } };
  const selectorOf = (app: string) => ({ matchLabels: { app } });
  const workload = (kind: string, name: string, spec: object, more = {}) => ({
    kind,
    metadata: labelled(id, name),
    spec: { ...more, selector: selectorOf(name), template: { metadata: { labels: labelled(id, name).labels }, spec } },
  });
  await create(plane, { kind: 'Namespace', metadata: { name: id } });
  await create(plane, { kind: 'ServiceAccount', metadata: { name: 'default' } }, id);
  await create(plane, { kind: 'Node', metadata: labelled(id, `${id}-1`), status } as never);
  await create(plane, workload('Deployment', 'web', podSpec(hasEmptyDir, grace, { lab: id }), { replicas }), id);
  if (daemon) await create(plane, workload('DaemonSet', 'agent', podSpec(daemon.hasEmptyDir, 1, { app: `${id}-1` })), id);
  if (budget)
    await create(
      plane,
      { kind: 'PodDisruptionBudget', metadata: { name: 'web' }, spec: { ...budget, selector: selectorOf('web') } } as never,
      id,
    );
  const count = replicas + Number(daemon !== undefined);
  while ((await runKubelets(plane, id)).filter(isRunning).length < count) await pause(300);
  await create(plane, { kind: 'Node', metadata: labelled(id, `${id}-2`), status } as never);
  await pause(1500);
}

/** A deletion timestamp is the end of the grace period. */
async function runKubelets(plane: ControlPlane, id: string): Promise<readonly ApiObject[]> {
  const pods = await plane.list<ApiObject & { metadata: { creationTimestamp: string } }>(pathOf('Pod', id));
  const isDue = ({ metadata }: (typeof pods)[number]): boolean =>
    Date.now() >= (metadata.deletionTimestamp ? Date.parse(metadata.deletionTimestamp) : Date.parse(metadata.creationTimestamp) + 2000);
  await Promise.all(pods.filter(isDue).map((pod) => actAsKubelet(plane, { ...pod, kind: 'Pod' })));
  return pods;
}

async function harmOf(plane: ControlPlane, id: string, generated: Case): Promise<string | undefined> {
  await createCluster(plane, id, generated);
  const file = join(plane.folder, `${id}.json`);
  // What the pods cause is permanent, so a few retries show it as well as many.
  const task = { ...drainTask(generated, `${id}-1`), ...(generated.isRetried && { retries: 4 }) };
  writeFileSync(file, JSON.stringify([{ hosts: 'localhost', gather_facts: false, tasks: [task] }]));
  const env = { ...process.env, K8S_AUTH_KUBECONFIG: plane.kubeconfig, KUBECONFIG: plane.kubeconfig };
  const child = spawn(ANSIBLE, [file], { env, stdio: ['ignore', 'pipe', 'ignore'] });
  let output = '';
  child.stdout.on('data', (text) => (output += text));
  const closed = once(child, 'close');
  while (child.exitCode === null) await Promise.all([runKubelets(plane, id), pause(300)]);
  await closed;
  if (child.exitCode !== 0) {
    const failure = /(?:Pod deletion errors|Failed to delete pod)[^"]*/.exec(output)?.[0];
    if (failure === undefined) throw new Error(output);
    return failure.slice(0, 150);
  }
  const left = (await runKubelets(plane, id)).find(({ spec, metadata }) => spec.nodeName === `${id}-1` && metadata.labels.app === 'web');
  return left && `${left.metadata.name} is still on the node`;
}

function clusterOf({ replicas, grace, budget, hasEmptyDir, daemon }: Case): string {
  const volumes = (has: boolean) => has && { volumes: [{ name: 'cache', type: 'emptyDir' }] };
  const pods = (name: string, count: number) => Array.from({ length: count }, (_, index) => ({ name: `${name}-${index}`, node: 'w-1' }));
  const web = { name: 'web', kind: 'Deployment', replicas, terminationGracePeriodSeconds: grace, budget, pods: pods('web', replicas) };
  const agent = { name: 'agent', kind: 'DaemonSet', terminationGracePeriodSeconds: 1, pods: pods('agent', 1) };
  const workloads = [{ ...web, ...volumes(hasEmptyDir) }, ...(daemon ? [{ ...agent, ...volumes(daemon.hasEmptyDir) }] : [])];
  const spec = {
    kubernetesVersion: 'v1.34.3',
    nodes: [{ name: 'cp-1', roles: ['control-plane'] }, { name: 'w-1' }, { name: 'w-2' }],
    workloads: workloads.map((workload) => ({ namespace: 'shop', ...workload })),
  };
  return JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'lab' }, spec });
}

const ABOUT_THE_DRAIN = /^(?:drain\/(?:refused|grace-cut-short)|outage\/drain-failed|input\/.*)$/;

/** The control plane needs the controller of DaemonSets. */
export async function compareModule(plane: ControlPlane, seed: number): Promise<Comparison> {
  const generated = generateCase(seed);
  const uncordon = { 'kubernetes.core.k8s_drain': { name: 'w-1', state: 'uncordon' }, delegate_to: 'localhost' };
  const tasks = [drainTask(generated, 'w-1'), { 'ansible.builtin.reboot': {} }, uncordon];
  const playbook = `- hosts: w-1\n  tasks:\n${tasks.map((task) => `    - ${JSON.stringify(task)}\n`).join('')}`;
  const { findings } = lintFiles({ 'plan.yml': playbook, 'cluster.json': clusterOf(generated), 'hosts.ini': '[workers]\nw-1\nw-2\n' });
  const alarm = findings.find(({ rule }) => ABOUT_THE_DRAIN.test(rule))?.message;
  return { seed, text: JSON.stringify(generated), harm: await harmOf(plane, `m${seed}`, generated), alarm };
}
