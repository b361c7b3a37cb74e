/** `gate` in a maintenance loop on a real control plane with emulated kubelets. The tests share it, and run in order. */
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, folderWith, root } from '../cli/premortem.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { CLIENT_SETTINGS, type ControlPlane, missing, startControlPlane } from './controllers/control-plane.js';
import { type Kubelets, startFakeKubelets } from './controllers/kubelets.js';
import { isReady, type Pod } from './controllers/objects.js';

const test = suite('lab: gate');
const reason = missing();
/** In CI, `hooks.test.ts` and `scripts.test.ts` run the gate on a control plane. */
const labTest = long(requires(test, `a control plane (${reason})`, !reason));

const NODES = ['worker-1', 'worker-2', 'worker-3'];
const MERGE = 'application/merge-patch+json';
const BUDGET = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';

let plane: ControlPlane;
let kubelets: Kubelets;
let boots = 0;
let work: ReturnType<typeof folderWith>;

/** The kubelets run in this process, so the command must not block it. `onNote` is called once, for the first matching note. */
function run(args: string[], note?: RegExp, onNote?: () => unknown) {
  const child = spawn(process.execPath, [entry, ...args, '--kubeconfig', join(work.folder, '.kubeconfig')], {
    cwd: work.folder,
    env: { PATH: process.env.PATH, HOME: join(work.folder, '.home'), ...CLIENT_SETTINGS },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let [stdout, stderr, reacted] = ['', '', false];
  child.stdout.on('data', (text) => (stdout += text));
  child.stderr.on('data', (text) => {
    stderr += text;
    if (reacted || !note?.test(stderr)) return;
    reacted = true;
    void onNote?.();
  });
  return new Promise<{ status: number | null; stdout: string; stderr: string }>((resolve) =>
    child.on('close', (status) => resolve({ status, stdout, stderr })),
  );
}

const gate = (args: string, note?: RegExp, onNote?: () => unknown) =>
  run(`gate ${args} --since before.json --interval 1s`.trim().split(/ +/), note, onNote);

async function untilPods(holds: (pods: readonly Pod[]) => boolean) {
  for (let tries = 0; tries < 600; tries++) {
    if (holds(await plane.list<Pod>('/api/v1/pods'))) return;
    await pause(200);
  }
  assert.unreachable('the pods did not reach the expected state');
}

const patch = async (path: string, body: object) => assert.is(await plane.call('PATCH', path, body, MERGE), 200, path);

/** Drains a node, gives it a new boot ID and uncordons it. It does not wait for pods: that is the gate's job. */
async function maintain(node: string) {
  const { status, err } = await plane.kubectl(['drain', node, '--ignore-daemonsets', '--timeout=2m']);
  assert.is(status, 0, err);
  await patch(`/api/v1/nodes/${node}/status`, { status: { nodeInfo: { bootID: `boot-${++boots}` } } });
  await patch(`/api/v1/nodes/${node}`, { spec: { unschedulable: false } });
}

/** The commands under test have only the role of docs/reference/snapshots.md. */
async function useDocumentedRole() {
  const [, role] = /```yaml\n([^`]+)/.exec(readFileSync(join(root, 'docs/reference/snapshots.md'), 'utf8'))!;
  const RBAC = '/apis/rbac.authorization.k8s.io/v1';
  const binding = {
    metadata: { name: 'gate' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'premortem-collect' },
    subjects: [{ kind: 'User', name: 'gate' }],
  };
  const { status, err } = await plane.kubectl(['create', '--validate=false', '-f', '-'], role);
  assert.is(status, 0, err);
  assert.is(await plane.call('POST', `${RBAC}/clusterrolebindings`, binding), 201);
  const config = JSON.parse(readFileSync(plane.kubeconfig, 'utf8'));
  config.users[0].user.as = 'gate';
  writeFileSync(join(work.folder, '.kubeconfig'), JSON.stringify(config));
}

function workload(name: string, spec: object, pod: object = {}) {
  const labels = { app: name };
  // All replicas may land on the first node that loses its not-ready taint. Their budget protects them only with a readiness probe.
  const containers = [{ name, image: 'registry.k8s.io/pause:3.10', readinessProbe: { tcpSocket: { port: 80 } } }];
  return {
    metadata: { name },
    spec: { ...spec, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers, ...pod } } },
  };
}

labTest('a rolling drain of a healthy cluster passes at every node', async () => {
  work = folderWith({});
  plane = await startControlPlane({ rbac: true, managerFlags: { 'node-monitor-grace-period': '5m' } });
  await useDocumentedRole();
  mkdirSync(join(work.folder, '.home'));
  kubelets = startFakeKubelets(plane, { starts: 0, ends: 0, looks: 500 });
  await kubelets.add(NODES.map((name) => ({ name })));
  const spread = {
    maxSkew: 1,
    topologyKey: 'kubernetes.io/hostname',
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels: { app: 'web' } },
  };
  await plane.call(
    'POST',
    '/apis/apps/v1/namespaces/default/deployments',
    workload('web', { replicas: 3 }, { topologySpreadConstraints: [spread] }),
  );
  await plane.call('POST', '/apis/apps/v1/namespaces/default/daemonsets', workload('csi', {}));
  await plane.call('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  });
  await plane.call('POST', BUDGET, { metadata: { name: 'web' }, spec: { minAvailable: 2, selector: { matchLabels: { app: 'web' } } } });
  await untilPods((pods) => pods.filter(isReady).length === 6);
  const collected = await run(['collect', '-o', 'before.json', '--no-kubelets']);
  assert.is(collected.status, 0, collected.stderr);
  for (const node of NODES) {
    const { status, stdout, stderr } = await gate(`${node} --wait 5m --settle 0s`);
    assert.is(status, 0, stdout + stderr);
    await maintain(node);
  }
  const { status, stdout } = await gate('--wait 5m --settle 0s -f json');
  assert.is(status, 0, stdout);
  assert.equal(
    JSON.parse(stdout).gate.restarts.map(({ node }: { node: string }) => node),
    NODES,
  );
});

test.after(() => {
  kubelets?.stop();
  plane?.stop();
  work?.remove();
});

labTest('when pods fail on the first returned node, the loop stops before the second', async () => {
  await maintain('worker-1');
  kubelets.broken.add('worker-1');
  await untilPods((pods) => pods.filter(isReady).length === 5 && pods.length === 6);
  const { status, stdout } = await gate('worker-2 --wait 1s');
  kubelets.broken.clear();
  assert.is(status, 1, stdout);
  assert.match(stdout, /DaemonSet default\/csi has 2 of 3 pods ready: csi-\w+ on worker-1 is in CrashLoopBackOff/);
});

labTest('a budget that tightens halfway blocks, and then releases', async () => {
  await untilPods((pods) => pods.filter(isReady).length === 6);
  const web = (await plane.list<Pod>('/api/v1/pods')).find(({ metadata }) => metadata.labels?.app === 'web')!;
  const require = (minAvailable: number) => patch(`${BUDGET}/web`, { spec: { minAvailable } });
  await require(3);
  const { status, stdout, stderr } = await gate(`${web.spec.nodeName} --wait 5m --settle 0s`, /PodDisruptionBudget/, () => require(2));
  assert.match(stderr, /waiting: .*PodDisruptionBudget default\/web/);
  assert.is(status, 0, stdout);
});

labTest('a watch follows a rollout to its end', async () => {
  assert.is((await run(['collect', '-o', 'start.json', '--no-kubelets'])).status, 0);
  const watch = run('gate --watch --since start.json --wait 2m --settle 2s --interval 1s -f json'.split(' '));
  for (const node of NODES) await maintain(node);
  const { status, stdout } = await watch;
  assert.is(status, 0, stdout);
  const events = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  assert.equal([...new Set(events.filter(({ stage }) => stage === 'done').map(({ node }) => String(node)))].sort(), NODES);
  assert.match(events.at(-1).message, 'PASSED: 3 of 3 nodes done');
});

labTest('a custom resource that the role does not allow is named, and blocks once it may be listed', async () => {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  const spec = { group: 'example.com', scope: 'Cluster', names: { kind: 'Widget', plural: 'widgets' }, versions };
  await plane.call('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', { metadata: { name: 'widgets.example.com' }, spec });
  await plane.kubectl(['wait', '--for=condition=Established', 'crd/widgets.example.com']);
  const status = { conditions: [{ type: 'Stalled', status: 'True' }] };
  assert.is(
    await plane.call('POST', '/apis/example.com/v1/widgets', {
      apiVersion: 'example.com/v1',
      kind: 'Widget',
      metadata: { name: 'a' },
      status,
    }),
    201,
  );
  assert.match((await gate('--wait 1m --settle 0s')).stdout, /widgets.example.com could not be listed \(forbidden\).*PASSED/s);
  await plane.kubectl(['create', 'clusterrole', 'widgets', '--verb', 'list', '--resource', 'widgets.example.com']);
  await plane.kubectl(['create', 'clusterrolebinding', 'widgets', '--clusterrole', 'widgets', '--user', 'gate']);
  assert.match((await gate('--settle 0s')).stdout, /Widget a has the condition Stalled=True.*DO NOT CONTINUE/s);
  await plane.call('DELETE', '/apis/example.com/v1/widgets/a');
});

labTest('when the API server goes away during a poll, the gate does not pass', async () => {
  const { status, stdout, stderr } = await gate('--wait 0s --settle 1m', /health must hold/, () => plane.stop());
  assert.match(stderr, 'health must hold');
  assert.match(stdout, /cannot collect .*DO NOT CONTINUE: the cluster could not be read/s);
  assert.is(status, 1);
});

test.run();
