import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { playbookWith, scriptWith } from '../../../../src/kubernetes/procedure/waves/emit.js';
import { stepsOf } from '../helpers.js';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { clusterOf, generated } from '../../../kubernetes/procedure/sites.js';
import { long } from '../../../long.js';

const SETTINGS = {
  cluster: 'shop',
  selection: ['cp-1', 'worker-1', 'worker-2'],
  commands: [],
  statements: [],
  localJobs: 1,
  workOptions: ['--reboot'],
  options: [],
  summary: 'reboot',
  usesSsh: true,
  precautions: [],
  order: [],
  manualSteps: 0,
};

function assertStops(file, runbook, options = {}) {
  const text = JSON.stringify(stepsOf(file, runbook, { ...options, withFailures: true }).steps);
  assert.equal([...new Set(text.match(/"(?:onFailure|continueAfter)":"[^"]*"/g))], ['"onFailure":"stop"'], text);
}

long(test)('the script and the playbook of waves --emit stop at every failure', () => {
  assertStops('maintain.sh', scriptWith(SETTINGS));
  assertStops('maintain.yml', playbookWith(SETTINGS));
});

test('the script and the playbook of fix --emit stop at every failure, after their rollback', () => {
  const cluster = clusterOf('kubeadm');
  const [inventory] = read([parseInput({ file: 'c.json', text: cluster })]).inventories;
  const gate = ['etcd-healthy', 'apiserver-ready', 'pods-ready'];
  const steps = [
    { action: 'drain' },
    { action: 'restart', component: 'kube-apiserver' },
    { action: 'reboot', gate },
    { action: 'uncordon' },
  ];
  const { script, playbook } = generated(
    [
      { action: 'evict', pods: 'web', nodes: ['w-1'] },
      { each: { nodes: ['cp-1', 'cp-2'] }, steps },
    ],
    cluster,
  );
  assertStops('new.sh', script, { inventory });
  assertStops('new.yml', playbook, { inventory });
});

test.run();
