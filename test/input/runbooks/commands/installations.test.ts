import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../../src/model/plan.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { read } from '../../../../src/input/load/read.js';
import { CLUSTER, runbook } from '../helpers.js';

/** The upgrades of a script, and its input findings. */
function upgradesOf(script, cluster = CLUSTER, ...more) {
  const files = [cluster, ...more].map((text, index) => parseInput({ file: `input-${index}.yaml`, text }));
  const { pairs, findings } = read([...files, runbook('run.sh', `#!/bin/bash\nset -e\n${script}\n`)]);
  const upgrades = actionsOf(pairs[0].plan.steps).filter(({ action }) => action === 'upgrade');
  return {
    upgrades: upgrades.map(({ component, to }) => [component, to].filter(Boolean).join(' ')).join('; '),
    findings: findings.filter(({ rule }) => rule === 'input/plan').map(({ message }) => message),
  };
}

const onWorker = (commands) => commands.map((command) => `ssh worker-1 sudo ${command}`).join('\n');
const KUBELET_URL = 'https://dl.k8s.io/release/v1.35.1/bin/linux/amd64/kubelet';
const RESTART = 'systemctl restart kubelet';

test('a runtime package, or a binary that is replaced and then started, is an upgrade', () => {
  for (const [upgrades, ...commands] of [
    ['crio 1.35.3', 'apt-get install -y cri-o=1.35.3-1.1', 'systemctl restart crio'],
    ['containerd 2.1.4', 'dnf install -y containerd.io-2.1.4-1.el9'],
    ['docker 27.1.1; containerd 1.7.19', 'apt-get install -y docker-ce=5:27.1.1-1~ubuntu docker-ce-cli containerd.io=1.7.19-1'],
    ['containerd 2.1.4; kubelet v1.35.1', 'apt-get install -y containerd=2.1.4-0 kubelet=1.35.1-1.1', RESTART],
    ['kubelet v1.35.1', 'apt-get install -y kubelet=1.35.1-1.1', 'reboot'],
    ['kubelet v1.35.1', `curl -fsSLo /usr/bin/kubelet ${KUBELET_URL}`, RESTART],
    ['kubelet v1.35.1', `curl -LO ${KUBELET_URL}`, 'install -m 755 kubelet /usr/local/bin/', RESTART],
    ['kubelet v1.35.1', 'systemctl stop kubelet', 'cp /opt/kubelet-v1.35.1 /usr/bin/kubelet', 'systemctl start kubelet'],
    ['kubelet v1.35.1', 'ln -sf /opt/k8s/1.35.1/kubelet /usr/bin/kubelet', 'reboot'],
    ['containerd v2.1.4', 'tar Cxzvf /usr/local containerd-2.1.4-linux-amd64.tar.gz', 'systemctl restart containerd'],
    ['crun v1.19.1', 'install -m 755 crun-1.19.1 /usr/libexec/crio/crun'],
    ['k3s-agent v1.35.1+k3s1', 'mv /tmp/k3s-v1.35.1+k3s1 /usr/local/bin/k3s', 'systemctl restart k3s-agent'],
  ])
    assert.equal(upgradesOf(onWorker(commands)), { upgrades, findings: [] }, commands.join('; '));
  const copied = `wget ${KUBELET_URL}\nscp kubelet root@worker-1:/usr/bin/kubelet\n${onWorker([RESTART])}`;
  assert.equal(upgradesOf(copied), { upgrades: 'kubelet v1.35.1', findings: [] });
});

test('an installation that upgrades no running component stays a reported command', () => {
  const withContainerd = CLUSTER.replace('name: worker-1,', 'name: worker-1, containerRuntimeVersion: "containerd://1.7.0",');
  for (const [script, cluster] of [
    [onWorker(['apt-get install -y cri-o=1.35.3-1.1']), withContainerd],
    [onWorker(['cp /opt/kubelet-v1.35.1 /usr/bin/kubelet']), CLUSTER],
    [onWorker(['cp /opt/kubelet /usr/bin/kubelet', RESTART]), CLUSTER],
    [`${onWorker(['cp /opt/kubelet-v1.35.1 /usr/bin/kubelet'])}\nssh worker-2 ${RESTART}`, CLUSTER],
  ]) {
    const { upgrades, findings } = upgradesOf(script, cluster);
    assert.is(upgrades, '', script);
    assert.match(findings.join(), 'is not simulated');
  }
  assert.match(upgradesOf(onWorker(['apt-get install -y containerd.io'])).findings.join(), 'the target version is unknown');
});

const upgradePlan = (name, operator, more = {}) =>
  JSON.stringify({
    apiVersion: 'upgrade.cattle.io/v1',
    kind: 'Plan',
    metadata: { name, namespace: 'system-upgrade' },
    spec: {
      version: 'v1.34.2+k3s1',
      nodeSelector: { matchExpressions: [{ key: 'node-role.kubernetes.io/control-plane', operator }] },
      tolerations: [{ operator: 'Exists' }],
      upgrade: { image: 'rancher/k3s-upgrade' },
      ...more,
    },
  });
const PLANS = [upgradePlan('server', 'Exists'), upgradePlan('agent', 'DoesNotExist', { prepare: { args: ['prepare', 'server'] } })];
const patch = (name, body) => `kubectl -n system-upgrade patch ${name} --type merge -p '${JSON.stringify(body)}'`;
const VERSION = { spec: { version: 'v1.35.1+k3s1' } };

test('patching the version of upgrade Plans starts them, in the order that they define', () => {
  const patched = (...commands) => upgradesOf(commands.join('\n'), CLUSTER, ...PLANS);
  const operation = [{ op: 'replace', path: '/spec/version', value: 'v1.35.1+k3s1' }];
  assert.equal(patched(patch('plan agent', VERSION), patch('plans.upgrade.cattle.io/server', operation)), {
    upgrades: 'k3s-server v1.35.1+k3s1; k3s-agent v1.35.1+k3s1',
    findings: [],
  });
  const channel = patched(patch('plan server', { spec: { version: null, channel: 'https://update.k3s.io/v1-release/channels/stable' } }));
  assert.is(channel.upgrades, 'k3s-server');
  assert.match(channel.findings.join(), 'the target version is unknown');
  assert.match(patched(patch('plan other', VERSION)).findings.join(), 'an upgrade Plan that is not among the inputs');
  assert.match(patched(patch('plan server', { spec: { ...VERSION.spec, concurrency: 3 } })).findings.join(), 'is not simulated');
});

test.run();
