/** The scripts and playbooks of `fix --emit`, run against a real control plane. The tests share it, and run in order. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry } from '../cli/premortem.js';
import { clusterOf, generated, planOf } from '../kubernetes/procedure/sites.js';
import { locate } from '../kubernetes/procedure/stubs.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { CLIENT_SETTINGS, type ControlPlane, missing, startControlPlane } from './controllers/control-plane.js';
import { type Kubelets, startFakeKubelets } from './controllers/kubelets.js';
import { isReady, type Pod } from './controllers/objects.js';
import { ANSIBLE_SETTINGS, startHosts } from './scripts/hosts.js';

const test = suite('lab: generated scripts');
const reason = missing();
const labTest = requires(test, `a control plane (${reason})`, !reason);
const ansibleTest = requires(test, 'a control plane and ansible-playbook', !reason && locate('ansible-playbook') !== undefined);

const NODES = ['worker-1', 'worker-2', 'worker-3'];
const ROLL = [{ id: 'roll', each: { nodes: NODES.slice(0, 2) }, steps: ['drain', 'reboot', 'uncordon'].map((action) => ({ action })) }];

let plane: ControlPlane;
let kubelets: Kubelets;
let hosts: ReturnType<typeof startHosts>;
let script: string;

async function run(program: string, args: string[], { speed = 1, hasGate = false } = {}) {
  const { folder } = hosts;
  const PATH = [join(folder, 'bin'), ...(hasGate ? [join(folder, 'optional')] : []), process.env.PATH].join(':');
  const env = {
    PATH,
    HOME: folder,
    HOSTS: folder,
    KUBECONFIG: plane.kubeconfig,
    SPEED: `${speed}`,
    ...ANSIBLE_SETTINGS,
    ...CLIENT_SETTINGS,
  };
  const child = spawn(program, args, { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'], timeout: 300_000 });
  const [stdout, stderr, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return { status, stdout, stderr, output: stdout + stderr };
}
const bash = (code: string, options = {}) => run('bash', ['-c', code], options);

async function emit(steps: object[], language: string) {
  const dump = await plane.kubectl(['get', 'nodes,pods,deployments,replicasets,statefulsets,poddisruptionbudgets', '-A', '-o', 'json']);
  writeFileSync(join(hosts.folder, 'dump.json'), dump.out);
  writeFileSync(join(hosts.folder, 'plan.json'), planOf(steps));
  const { status, stdout, stderr } = await run(process.execPath, [
    entry,
    'fix',
    'plan.json',
    'dump.json',
    '--emit',
    language,
    '--fail-on',
    'error',
  ]);
  assert.is(status, 0, stderr);
  return stdout;
}

const pods = () => plane.list<Pod>('/api/v1/pods');
const cordoned = async () =>
  (await plane.list<{ metadata: { name: string }; spec: { unschedulable?: true } }>('/api/v1/nodes')).flatMap(({ metadata, spec }) =>
    spec.unschedulable ? metadata.name : [],
  );
const allReady = async () => (await pods()).filter((pod) => isReady(pod) && !pod.metadata.deletionTimestamp).length === 5;

async function reset({ keepsProgress = false } = {}) {
  hosts.dead.clear();
  kubelets.broken.clear();
  for (const name of await cordoned())
    await plane.call('PATCH', `/api/v1/nodes/${name}`, { spec: { unschedulable: false } }, 'application/merge-patch+json');
  for (let tries = 0; NODES.some(hosts.isDown) || !(await allReady()); tries++) {
    if (tries === 600) assert.unreachable(`the cluster did not recover:\n${(await plane.kubectl(['get', 'nodes,pods,events'])).out}`);
    await pause(200);
  }
  hosts.reboots.length = 0;
  for (const name of keepsProgress ? [] : readdirSync(hosts.folder)) if (name.includes('.progress')) rmSync(join(hosts.folder, name));
}

labTest('a script drains, reboots and uncordons each node, and the gate passes after each', async () => {
  plane = await startControlPlane({
    rbac: true,
    serverFlags: { 'anonymous-auth': 'false' },
    managerFlags: { 'node-monitor-grace-period': '5m' },
  });
  kubelets = startFakeKubelets(plane, { starts: 0, ends: 0, looks: 300 });
  await kubelets.add(NODES.map((name) => ({ name })));
  hosts = startHosts(plane, kubelets, NODES);
  for (const [plural, name, more] of [
    ['deployments', 'web', { replicas: 3 }],
    ['statefulsets', 'store', { replicas: 2, serviceName: 'store', updateStrategy: { type: 'OnDelete' } }],
  ] as const) {
    const template = { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: 'registry.k8s.io/pause:3.10' }] } };
    const spec = { ...more, selector: { matchLabels: { app: name } }, template };
    assert.is(await plane.call('POST', `/apis/apps/v1/namespaces/default/${plural}`, { metadata: { name }, spec }), 201);
  }
  await reset();
  script = await emit(ROLL, 'shell');
  const { status, stdout, output } = await bash(script, { hasGate: true });
  assert.equal([status, hosts.reboots, await cordoned(), await allReady()], [0, NODES.slice(0, 2), [], true], output);
  assert.is(stdout.match(/^PASSED/gm)?.length, 2, output);
});

long(labTest)('a node that never returns stays cordoned although it still shows Ready, and a second run continues with it', async () => {
  await reset();
  hosts.dead.add('worker-2');
  const aborted = await bash(script, { speed: 45 });
  assert.equal([aborted.status, await cordoned()], [1, ['worker-2']], aborted.output);
  assert.match(aborted.stderr, /Timed out: Wait until worker-2 has rebooted\nworker-2 is left cordoned/);
  await reset({ keepsProgress: true });
  const { status, output } = await bash(script);
  assert.equal([status, hosts.reboots, await cordoned()], [0, ['worker-2'], []], output);
});

long(labTest)('the next node is not drained while the replacement of an evicted pod stays Pending', async () => {
  await reset();
  const [first] = (await pods()).map(({ spec }) => spec.nodeName!);
  const taint = (suffix: string) => plane.kubectl(['taint', 'nodes', '--all', `full:NoSchedule${suffix}`]);
  await taint('');
  const order = `for node in ${first} ${NODES.find((name) => name !== first)}`;
  const { status, stderr, output } = await bash(script.replace('for node in worker-1 worker-2', order), { speed: 45 });
  await taint('-');
  assert.equal([status, hosts.reboots], [1, [first]], output);
  assert.match(stderr, 'Timed out: Wait until the evicted pods');
});

long(labTest)('after a signal at any line, a node is either up and uncordoned, or reported as left cordoned', async () => {
  const lines = script.split('\n');
  const [from, to] = [/^for node in/, /^done/].map((pattern) => lines.findIndex((line) => pattern.test(line)));
  const outcomes = new Set();
  for (let index = from + 1; index < to; index++) {
    if (/^ *(?:#|fi$|set_timeout)/.test(lines[index])) continue;
    await reset();
    const { status, stderr } = await bash(lines.toSpliced(index, 0, 'kill -TERM $$').join('\n'));
    const [wasDown, isReported] = [hosts.isDown('worker-1'), stderr.includes('worker-1 is left cordoned')];
    assert.equal([status, await cordoned(), wasDown && !isReported], [null, isReported ? ['worker-1'] : [], false], lines[index]);
    outcomes.add(isReported);
  }
  assert.is(outcomes.size, 2);
});

long(labTest)('the pods of a StatefulSet with OnDelete are restarted in turn', async () => {
  await reset();
  const uids = async () => (await pods()).flatMap(({ metadata }) => (metadata.name.startsWith('store') ? metadata.uid : []));
  const before = await uids();
  const { status, output } = await bash(
    await emit(
      [0, 1].map((index) => ({ action: 'delete', pods: `default/store-${index}` })),
      'shell',
    ),
  );
  assert.equal([status, (await uids()).filter((uid) => !before.includes(uid)).length, await allReady()], [0, 2, true], output);
});

for (const [language, requirement] of [
  ['shell', labTest],
  ['ansible', ansibleTest],
] as const)
  long(requirement)(`in ${language}, a surge restarts a Deployment only while it has a pod on the node`, async () => {
    await reset();
    const webPods = async () => (await pods()).filter(({ metadata }) => metadata.name.startsWith('web') && !metadata.deletionTimestamp);
    const node = (await webPods())[0].spec.nodeName;
    const steps = ['surge', 'uncordon'].map((action) => ({ action, node, ...(action === 'surge' && { pods: 'web' }) }));
    writeFileSync(join(hosts.folder, 'surge'), await emit(steps, language));
    async function namesAfterRun() {
      const { status, output } = await (language === 'shell' ? bash('. ./surge') : run('ansible-playbook', ['surge']));
      assert.is(status, 0, output);
      assert.not.ok((await webPods()).some(({ spec }) => spec.nodeName === node));
      return (await webPods()).map(({ metadata }) => metadata.name);
    }
    const moved = await namesAfterRun();
    assert.equal([moved.length, await namesAfterRun()], [3, moved]);
  });

long(labTest)('the wait for an API server ends although it refuses anonymous requests', async () => {
  const { port } = new URL(JSON.parse(readFileSync(plane.kubeconfig, 'utf8')).clusters[0].cluster.server);
  const cluster = clusterOf('kubeadm', { controlPlane: { apiserver: { flags: { 'anonymous-auth': 'false', 'secure-port': port } } } });
  const { script: waiting } = generated(
    [{ action: 'gate', gate: 'apiserver-ready', node: 'cp-1' }],
    cluster.replace('192.0.2.11', '127.0.0.1'),
  );
  const { status, stdout, output } = await bash(waiting, { speed: 45 });
  assert.equal([status, stdout], [0, 'ok'], output);
});

long(ansibleTest)('a playbook leaves a node that never returns cordoned, and a second run continues with it', async () => {
  await reset();
  const playbook = (await emit(ROLL, 'ansible')).replace('reboot_timeout: 900', 'reboot_timeout: 15').replaceAll('delay: 5', 'delay: 1');
  writeFileSync(join(hosts.folder, 'roll.yml'), playbook);
  const play = () => run('ansible-playbook', ['-e', 'ansible_become=false', 'roll.yml']);
  hosts.dead.add('worker-2');
  const aborted = await play();
  assert.equal([aborted.status, hosts.reboots, await cordoned()], [2, NODES.slice(0, 2), ['worker-2']], aborted.output);
  assert.match(aborted.stdout, '"stderr": "worker-2 is left cordoned');
  await reset({ keepsProgress: true });
  const { status, output } = await play();
  assert.equal([status, hosts.reboots, await cordoned(), await allReady()], [0, ['worker-2'], [], true], output);
});

test.after(async () => {
  await hosts?.stop();
  kubelets?.stop();
  plane?.stop();
});

test.run();
