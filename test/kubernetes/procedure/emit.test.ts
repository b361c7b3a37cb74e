/** `fix --emit`, `--run` and `--drill`: the new runbook is read back, and passes lint. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readInputs } from '../../../src/check.js';
import { actionsOf, type Gate } from '../../../src/model/plan.js';
import { stagesOf } from '../../../src/kubernetes/procedure/stages.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { openRunbook } from '../../../src/input/runbooks/open.js';
import { readerFor } from '../../../src/project/discovery/runbooks.js';
import { folderWith, premortem } from '../../cli/premortem.js';
import { fix } from '../../advice/repair/fix-project.js';
import { clusterOf, generated, planOf, PLATFORMS } from './sites.js';
import { long, longExcept } from '../../long.js';

const test = suite('fix --emit');

for (const platform of PLATFORMS)
  longExcept(test, ['talos'])(`the generated script and playbook for ${platform} parse back to every step and gate`, () => {
    const [node, gates] = platform === 'managed' ? ['w-1', ['pods-ready']] : ['cp-1', ['etcd-healthy', 'apiserver-ready', 'pods-ready']];
    const steps = [{ action: 'drain' }, { action: 'reboot', gate: gates }, { action: 'uncordon' }];
    const { script, playbook } = generated([{ each: { nodes: [node] }, steps }], clusterOf(platform));
    for (const input of [
      { file: 'new.sh', text: script },
      { file: 'new.yml', text: playbook },
    ]) {
      const { plan, findings } = readBack(input, clusterOf(platform));
      const actions = actionsOf(plan.steps);
      const done = actions.filter(({ action }) => action !== 'gate').map(({ action }) => action);
      const missing = ['node-ready', ...gates].filter((gate) => !actions.some((step) => step.gates.includes(gate as Gate)));
      assert.equal(
        [done, missing, findings.filter(({ severity }) => severity === 'error')],
        [['drain', 'reboot', 'uncordon'], [], []],
        input.text,
      );
    }
  });

function readBack(input: { file: string; text: string }, cluster: string) {
  const { pairs, findings } = readInputs([openRunbook(input, readerFor(input)!), parseInput({ file: 'c.json', text: cluster })]);
  return { ...pairs[0]!, findings };
}

test('an evict step is parsed back as an eviction from the generated script and playbook', () => {
  const { script, playbook } = generated([{ action: 'evict', pods: 'web', nodes: ['w-1', 'w-2'], batch: 1 }], clusterOf('kubeadm'));
  for (const [file, text] of Object.entries({ 'new.sh': script, 'new.yml': playbook })) {
    const actions = actionsOf(readBack({ file, text }, clusterOf('kubeadm')).plan.steps).filter(({ action }) => action !== 'gate');
    assert.equal(
      actions.flatMap(({ action, pods, nodes }) => (action === 'taint' ? [] : `${action} ${pods?.join()} ${nodes?.names.join()}`)),
      ['evict web w-1', 'evict web w-2'],
      text,
    );
  }
});

test('a restart that completes an upgrade is emitted as the restart command only', () => {
  const installs = {
    kubeadm: ["sudo apt-get install -y kubelet='1.34.1-*'", 'kubelet'],
    rke2: ["'curl -sfL https://get.rke2.io | sudo INSTALL_RKE2_TYPE=agent INSTALL_RKE2_VERSION=v1.34.1+rke2r1 sh -'", 'rke2-agent'],
  };
  for (const [platform, [install, unit]] of Object.entries(installs)) {
    const text = `#!/bin/bash\nssh w-1 ${install}\nssh w-1 sudo systemctl restart ${unit}\n`;
    const { plan, inventory } = readBack({ file: 'up.sh', text }, clusterOf(platform as keyof typeof installs));
    assert.is(actionsOf(plan.steps)[1]!.action, 'upgrade');
    const commands = stagesOf(plan, inventory).stages.flatMap(({ tasks }) => tasks.map(({ command }) => command.text));
    assert.equal(commands.slice(1), [`systemctl restart ${unit}`]);
  }
});

function inFolder(files: Record<string, string>, body: (run: (...args: string[]) => ReturnType<typeof premortem>, cwd: string) => void) {
  const { folder: cwd, remove } = folderWith(files);
  try {
    body((...args) => premortem(args, { cwd }), cwd);
  } finally {
    remove();
  }
}

long(test)('commands become a script that lint accepts, and nothing else is printed to standard output', () => {
  inFolder({ 'cluster.json': clusterOf('kubeadm') }, (run, cwd) => {
    const commands = ['--run', 'ssh w-1 sudo reboot'];
    assert.match(run('fix', ...commands).stdout, /^kubectl drain w-1 .*^kubectl uncordon w-1$.*^The new script passes lint.*^FIXED/ms);
    const { status, stdout, stderr } = run('fix', ...commands, '--emit', 'shell', '-o', 'new.sh');
    assert.equal([status, stdout], [0, '']);
    assert.match(stderr, 'The new script passes lint');
    assert.match(stderr, /no\s+lock[^]*premortem\s+waves/);
    assert.match(readFileSync(join(cwd, 'new.sh'), 'utf8'), /^#!\/usr\/bin\/env bash\n/);
    assert.is(run('lint', 'new.sh', 'cluster.json').status, 0);
    assert.is(run('fix', ...commands, '--write').status, 2);
  });
});

long(test)('a drill is emitted as a playbook only if the result passes lint', () => {
  const blocked = JSON.parse(clusterOf('kubeadm'));
  blocked.spec.workloads[0].budget = { name: 'web', maxUnavailable: 0 };
  inFolder({ 'a/cluster.json': clusterOf('kubeadm'), 'b/cluster.json': JSON.stringify(blocked) }, (run) => {
    const emit = (...paths: string[]) => run('fix', ...paths, '--drill', 'patch-in-batches', '--emit', 'ansible', '--fail-on', 'error');
    assert.match(emit('a').stdout, /hosts: \[w-1, w-2, w-3, w-4\]\n {2}serial: 1\n/);
    const { status, stdout, stderr } = emit('b');
    assert.equal([status, stdout], [1, '']);
    assert.match(stderr, /patch pdb web.*No playbook was printed/s);
    assert.match(emit('a', 'b').stderr, '--emit needs one plan on one cluster');
  });
});

long(test)('a script that restarts API servers with a shutdown delay passes like its plan', () => {
  const cluster = clusterOf('kubeadm', { controlPlane: { apiserver: { flags: { 'shutdown-delay-duration': '70s' } } } });
  const plan = planOf([
    { action: 'restart', component: 'kube-apiserver', role: 'control-plane', batch: 1, duration: '2m', gate: 'apiserver-ready' },
  ]);
  assert.equal(fix(plan, cluster, 'plan.json', { 'premortem.yaml': 'failOn: error' }, 'shell').emitted[0]!.failures, []);
});

long(test)('suggested tasks map Ansible hosts given by address to node names, and skip the etcd check on k3s agents', () => {
  const playbook = '- hosts: all\n  tasks:\n    - ansible.builtin.reboot:\n';
  const { proposed } = fix(playbook, clusterOf('k3s'), 'site.yml', { hosts: '[all]\n192.0.2.11\n192.0.2.12\n192.0.2.23\n' });
  const { after } = proposed[0]!;
  assert.match(after, 'node_names: { "192.0.2.11": cp-1, "192.0.2.12": cp-2, "192.0.2.23": w-3 }');
  assert.match(after, /k3s kubectl get --raw=\/readyz\/etcd[^-]*--request.*when: "node_names.get\(.*\) in \['cp-1', 'cp-2'\]"/s);
});

test('the workloads that a reboot stops are listed with externally reachable ones first', () => {
  const alone = (name: string) => ({ name, namespace: 'shop', kind: 'Deployment', labels: { app: name }, pods: [{ name, node: 'w-1' }] });
  const services = [{ name: 'store', namespace: 'shop', type: 'LoadBalancer', selector: { app: 'store' } }];
  inFolder({ 'cluster.json': clusterOf('kubeadm', { workloads: ['batch', 'store'].map(alone), services }) }, (run) => {
    assert.match(run('lint', '--run', 'ssh w-1 sudo reboot', '-f', 'json').stdout, 'the only pods of shop/store, shop/batch');
  });
});

long(test)('new waits are inserted after a wait for the node to go down, which would otherwise never end', () => {
  const down = '  until kubectl get node "$n" | grep -qw NotReady; do sleep 5; done\n';
  const script = `#!/bin/bash\nfor n in cp-1 cp-2; do\n  ssh "$n" sudo reboot\n${down}done\n`;
  const { after } = fix(script, clusterOf('kubeadm'), 'roll.sh').proposed[0]!;
  assert.match(after, `sudo reboot\n${down}  deadline=`);
});

test.run();
