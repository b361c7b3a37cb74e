/** The script of `fix` against a real API server, controllers and scheduler, with emulated kubelets. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, folderWith } from '../cli/premortem.js';
import type { Item } from '../maintenance/gate/cluster.js';
import { autoscaler, PROBE, server } from '../advice/patches/cluster.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { missing, startControlPlane } from './controllers/control-plane.js';
import { startFakeKubelets } from './controllers/kubelets.js';

const test = suite('lab: patches');
const withControlPlane = requires(test, 'a control plane', missing() === undefined);

const selector = {
  matchExpressions: [
    { key: 'app', operator: 'In', values: ['other', 'single'] },
    { key: 'canary', operator: 'DoesNotExist' },
  ],
};
const APPS = [
  server('default/single', [1], { container: {}, workload: { selector }, annotations: { 'meta.helm.sh/release-name': 'store' } }),
  server('default/scaled', [1]),
  autoscaler('default/scaled', { maxReplicas: 4 }),
  server('default/strict', [1, 1], { budget: { minAvailable: 2 } }),
  server('default/loose', [1, 1], { budget: { minAvailable: 0 } }),
  server('default/members', [1, 1], { kind: 'StatefulSet', container: PROBE, spec: { terminationGracePeriodSeconds: 2 } }),
];

long(withControlPlane)('the printed script runs, and afterwards every node is drainable and nothing more is asked for', async () => {
  const { folder, remove } = folderWith({});
  const plane = await startControlPlane();
  const kubelets = startFakeKubelets(plane, { starts: 500, ends: 200, looks: 300 });
  const options = { cwd: folder, env: { ...process.env, KUBECONFIG: plane.kubeconfig }, timeout: 240_000 };
  // The kubelets run in this process, so nothing may block it.
  const bash = async (script: string) => (await promisify(execFile)('bash', ['-ec', script], options)).stdout;
  const premortem = `'${process.execPath}' '${entry}'`;
  try {
    await kubelets.add([{ name: 'worker-1' }]);
    const items = APPS.flat().flatMap(({ status: _status, ...item }) =>
      item.kind === 'Pod' ? [] : { ...item, metadata: { ...item.metadata, uid: undefined } },
    );
    const created = await plane.kubectl(['create', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    assert.is(created.status, 0, created.err);
    await bash('kubectl get deployments,statefulsets -o name | xargs -n1 kubectl rollout status');
    await kubelets.add([{ name: 'worker-2' }, { name: 'worker-3' }]);
    await bash(`kubectl wait nodes --all --for=condition=Ready; sleep 3; ${premortem} collect -o snapshot.json`);

    const { changes } = JSON.parse(await bash(`${premortem} fix snapshot.json -f json`));
    assert.equal(Object.fromEntries(changes.map(({ workload, summary, owners }: Item) => [workload, [summary.length, ...owners]])), {
      'default/single': [4, 'Helm release default/store'],
      'default/scaled': [2],
      'default/strict': [1],
      'default/loose': [1],
      'default/members': [2],
    });
    await bash(`${premortem} fix snapshot.json | bash -e; sleep 3`);
    assert.equal(JSON.parse(await bash('kubectl get pdb single -o json')).spec.selector, selector);
    assert.equal(JSON.parse(await bash(`${premortem} fix --live -f json`)).changes, []);
    await bash(`${premortem} drainable worker-1 worker-2 worker-3 --live`);
    await bash('kubectl drain worker-1 --ignore-daemonsets --timeout=2m');
  } finally {
    kubelets.stop();
    plane.stop();
    remove();
  }
});

test.run();
