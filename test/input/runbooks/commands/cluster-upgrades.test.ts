import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../../src/check.js';
import { actionsOf } from '../../../../src/model/plan.js';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { readSteps, run } from './helpers.js';
import { long } from '../../../long.js';

const input = (kind, spec) =>
  parseInput({
    file: `${kind}.json`,
    text: JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'test' }, spec }),
  });

function on(nodes, command) {
  const files = [input('ClusterInventory', { kubernetesVersion: 'v1.33.4', nodes }), input('ChangePlan', { steps: [run(command)] })];
  const { pairs } = read(files);
  const steps = actionsOf(pairs[0].plan.steps).map(({ action, component, to, nodes }) =>
    [action, component, to, nodes?.names].filter(Boolean).join(' '),
  );
  const { findings } = check(files, []).report;
  return { steps: steps.join('; '), severities: findings.filter(({ rule }) => rule === 'input/plan').map(({ severity }) => severity) };
}

const pool = (label) => ['a', 'b'].map((name) => ({ name, labels: { [label]: 'main' } }));
const EKS = pool('eks.amazonaws.com/nodegroup');
const upgraded = (version) => `upgrade control-plane ${version}; drain; replace; upgrade kubelet ${version}`;

test('a Terraform version change upgrades the control plane, then replaces the nodes', () => {
  for (const [nodes, command, version] of [
    [EKS, 'terraform apply -auto-approve -var cluster_version=1.34', 'v1.34'],
    [EKS, 'tofu -chdir=eks apply -var=kubernetes_version=1.34', 'v1.34'],
    [pool('lke.linode.com/pool-id'), 'TF_VAR_k8s_version=1.34 terraform apply', 'v1.34'],
    [pool('doks.digitalocean.com/node-pool-id'), 'doctl k8s cluster upgrade shop --version 1.34.1-do.0', 'v1.34.1'],
  ])
    assert.equal(on(nodes, command), { steps: upgraded(version), severities: ['warning'] }, command);
});

test('terraform apply is not simulated unless it sets the version of a managed cluster', () => {
  for (const command of [
    'terraform apply',
    'terraform apply -var chart_version=1.34',
    'terraform apply -var cluster_version=1.34 -target=a.b',
  ])
    assert.is(on(EKS, command).steps, 'run', command);
  assert.is(on([{ name: 'a', roles: ['control-plane'] }], 'terraform apply -var cluster_version=1.34').steps, 'run');
});

long(test)('the words of an unknown command add no steps', () => {
  for (const command of [
    'vultr-cli kubernetes upgrades start 7c1f --version v1.34.1+1',
    'scw k8s cluster upgrade 7c1f version=1.34.1 --wait',
    'linode-cli lke cluster-update 12 --k8s_version 1.34',
    'rosa upgrade cluster -c live',
    'ksail cluster update',
    'sudo hetzner-k3s upgrade --new-k3s-version v1.34.1+k3s1',
    './bin/upgrade-cluster.sh live',
    'acme modify pool k8s',
    'vultr-cli kubernetes upgrades list 7c1f',
    'rosa upgrade cluster --dry-run',
    'scw redis cluster upgrade 7c1f',
    'acme cluster update --label team=a',
    'acme cluster create --kubernetes-version 1.34',
    './upgrade-cluster-autoscaler.sh',
    'istioctl upgrade',
    'logger upgrade cluster',
  ])
    assert.is(on(EKS, command).steps, 'run', command);
});

test('k0sctl restarts the controllers, then drains and restarts the workers', () => {
  assert.equal(readSteps(run('k0sctl apply -c k0sctl.yaml')).lines, [
    'upgrade k0s apiserver-ready',
    'drain',
    'upgrade k0s node-ready',
    'uncordon',
    'gate',
  ]);
  assert.equal(readSteps(run('k0sctl apply --no-drain')).lines, ['upgrade k0s apiserver-ready', 'upgrade k0s node-ready', 'gate']);
});

test('an OpenShift update upgrades the control plane, and then the kubelets as it reboots both pools', () => {
  const reboots = readSteps(run('oc adm reboot-machine-config-pool mcp/master mcp/worker')).lines;
  for (const command of [
    'oc adm upgrade --to=4.19.3',
    'oc adm upgrade --to-image quay.io/openshift-release-dev/ocp-release:4.19.3-x86_64 --allow-explicit-upgrade',
    `oc patch clusterversion version --type merge -p '{"spec":{"desiredUpdate":{"version":"4.19.3"}}}'`,
  ]) {
    const { lines, findings } = readSteps(run(command));
    assert.equal(lines, [
      'upgrade control-plane v1.32 apiserver-ready etcd-healthy',
      ...reboots.flatMap((line) => (line === 'uncordon' ? ['upgrade kubelet v1.32', line] : line)),
    ]);
    assert.match(findings.join(), /warning: .*without the updates of OpenShift's operators/);
  }
  assert.equal(readSteps(run('oc adm upgrade --to 4.18.9')).lines, ['upgrade control-plane apiserver-ready etcd-healthy', ...reboots]);
  for (const [release, version] of Object.entries({ '4.2.36': 'v1.14', '4.3.0': 'v1.16', '4.22.1': 'v1.35' }))
    assert.is(readSteps(run(`oc adm upgrade --to ${release}`)).lines[0], `upgrade control-plane ${version} apiserver-ready etcd-healthy`);
  assert.match(readSteps(run('oc adm upgrade --to-latest')).findings.join(), /the target version is unknown/);
});

test('Cluster API replaces the machines whose version is patched', () => {
  const nodes = [{ name: 'cp', roles: ['control-plane'] }, { name: 'w' }];
  const patch = (kind, spec) => on(nodes, `kubectl patch ${kind} main --type merge -p '${JSON.stringify({ spec })}'`);
  const version = 'v1.34.1';
  assert.is(patch('kubeadmcontrolplane', { version }).steps, 'drain; replace; upgrade kubernetes v1.34.1');
  assert.is(patch('md', { template: { spec: { version } } }).steps, 'drain; replace; upgrade kubelet v1.34.1');
  const { lines } = readSteps(run(`kubectl patch kcp main -p '{"spec":{"version":"v1.32.1"}}'`));
  assert.is(lines.at(-1), 'upgrade kubernetes v1.32.1 etcd-healthy apiserver-ready');
  assert.match(readSteps(run(`kubectl patch cluster main -p '{"spec":{"topology":{"version":"v1.34.1"}}}'`)).findings.join(), /^error/);
});

test('kubeadm takes its version from a configuration file', () => {
  const { lines, findings } = readSteps(run('kubeadm upgrade apply --config /etc/kubernetes/kubeadm.yaml -y', { node: 'cp-1' }));
  assert.equal(lines, ['upgrade control-plane cp-1']);
  assert.match(findings.join(), /warning: .*the target version is unknown/);
});

test('an instance of a scale set is the node whose name ends in its ID', () =>
  assert.is(on([{ name: 'aks-a-vmss00000b' }], 'az vmss restart -g rg -n aks-a-vmss --instance-ids 11').steps, 'reboot aks-a-vmss00000b'));

test('a drain with a value that is no number is refused', () => {
  const { lines, findings } = readSteps(run('kubectl drain w-1 --ignore-daemonsets --grace-period=30s'));
  assert.equal(lines, ['run']);
  assert.match(findings.join(), /^error: .*"30s" is not valid for --grace-period/);
});

test('oc rsh runs etcdctl in the Pod of a member', () =>
  assert.equal(readSteps(run('oc -n openshift-etcd rsh -c etcdctl etcd-cp-2 etcdctl member list -w table')).findings, []));

test('recognizes stops and restarts of nodes that are containers or local virtual machines', () => {
  for (const [command, steps] of [
    ['docker restart lab-worker2', 'reboot lab-worker2'],
    ['docker stop -t 5 lab-worker2', 'shutdown lab-worker2'],
    ['docker start lab-worker2', 'start lab-worker2'],
    ['docker exec lab-worker2 systemctl restart kubelet', 'restart kubelet lab-worker2'],
    ['docker restart registry', 'run'],
    ['lxc exec lab-worker2 -- reboot', 'reboot lab-worker2'],
    ['incus stop --force lab-worker2', 'shutdown lab-worker2'],
    ['vagrant reload lab-worker2', 'reboot lab-worker2'],
    ['vagrant reload', 'run'],
  ])
    assert.is(on([{ name: 'lab-worker2' }], command).steps, steps, command);
});

test.run();
