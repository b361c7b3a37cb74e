import { upgradePlanSteps } from '../../../../src/input/runbooks/upgrade-manifests.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';

import { isReadOnlyCommand, looksDisruptive } from '../../../../src/input/runbooks/commands/steps.js';
import { unknownValue } from '../../../../src/source/shell.js';
import { inventory, stepsOf } from '../helpers.js';
import { readSteps, run, simulateSteps } from './helpers.js';
import { long } from '../../../long.js';

const test = suite('commands: hosts, distributions and housekeeping');

const on = (node: string, ...commands: string[]) => commands.map((command) => run(command, { node }));

test('host and cloud commands are read as their equivalent steps', () => {
  for (const [command, ...lines] of [
    ['rpm-ostree upgrade -r', 'reboot w-1'],
    ['transactional-update -n dup reboot', 'reboot w-1'],
    ['/etc/init.d/k3s-agent restart', 'restart k3s-agent w-1'],
    ['rc-service k3s stop', 'restart k3s stop w-1'],
    ['systemctl restart k3s k3s-agent sshd', 'restart k3s w-1'],
    ['snap refresh microk8s --channel=1.32/stable', 'upgrade microk8s v1.32 w-1'],
    ['snap restart microk8s.daemon-kubelite', 'restart microk8s w-1'],
    ['microk8s.status --wait-ready', 'gate w-1 node-ready'],
    ['microk8s leave', 'remove w-1'],
    ['microk8s remove-node w-2 --force', 'remove w-2'],
    ['microk8s.kubectl cordon w-2', 'cordon w-2'],
    ['sh /usr/local/bin/k3s-agent-uninstall.sh', 'remove w-1'],
    ['curl -sfL https://get.k3s.io | INSTALL_K3S_CHANNEL=v1.32 sh -s agent', 'upgrade v1.32 w-1'],
    [`talhelper gencommand upgrade-k8s --extra-flags "--to '1.32.1'" | bash`, 'upgrade cluster 1.32.1'],
    ['talosctl -n cp-2 rollback', 'reboot cp-2'],
    ['talosctl -n cp-2 etcd defrag', 'defrag cp-2'],
    ['talosctl -n cp-2 etcd leave', 'etcd-member remove cp-2'],
    ['ipmitool chassis power cycle', 'reboot w-1'],
    ['ipmitool -I lanplus -H w-2-ipmi.example.com power off', 'shutdown w-2'],
    ['virsh -c qemu:///system reset w-2', 'reboot w-2'],
    ['qm shutdown $NODE --timeout 60', 'shutdown w-1'],
    ['govc vm.power -off=true /dc/vm/w-2', 'shutdown w-2'],
    ['gcloud compute instances reset w-1 w-2 --zone a', 'reboot w-1 w-2'],
    ['az vmss restart -g a -n pool --instance-ids w-1 w-2', 'reboot w-1 w-2'],
    ['az vmss delete-instances -g a -n pool --instance-ids w-2', 'remove w-2'],
    ['az vm deallocate -g a -n w-2', 'shutdown w-2'],
    ['aws ec2 terminate-instances --instance-ids w-1 w-2', 'remove w-1 w-2'],
    ['aws autoscaling terminate-instance-in-auto-scaling-group --instance-id w-2 --no-should-decrement-desired-capacity', 'replace w-2'],
  ])
    assert.equal(readSteps(...on('w-1', command!)), { lines, findings: [] }, command);
});

test('the wait for terminated instances is a gate', () => {
  const { lines, findings } = readSteps(...on('w-1', 'aws ec2 wait instance-terminated --instance-ids w-1 w-2'));
  assert.match(lines, /^gate/);
  assert.equal(findings, []);
});

test('harmless commands raise no finding, and similar ones do', () => {
  for (const [harmless, other] of [
    ['systemctl restart ssh cron', 'systemctl restart ssh iscsid'],
    ['systemctl stop unattended-upgrades', 'systemctl start unattended-upgrades'],
    ['rm -rf /tmp/upgrade', 'rm -rf /tmp/../srv'],
    ['cp /etc/hosts /etc/hosts.bak', 'cp /tmp/etcd.yaml /etc/kubernetes/manifests/backup.yaml'],
    ['sed -i s/1.31/1.32/ /etc/apt/sources.list.d/kubernetes.list', 'sed -i s/a/b/ /etc/containerd/config.toml'],
    ['curl -sLo /tmp/a https://example.com/upgrade.yaml', 'curl -o /tmp/a -X POST https://example.com/a'],
    ['apt-get install -y jq', 'apt-get install -y jq haproxy'],
    ['rpm-ostree upgrade', 'rpm-ostree install -A a'],
    ['transactional-update pkg install reboot', 'transactional-update up apply'],
    ['nixos-rebuild boot', 'nixos-rebuild switch'],
    ['do-release-upgrade -c', 'do-release-upgrade'],
    ['talosctl patch mc -p @a --mode staged', 'talosctl patch mc -p @a'],
    ['flux suspend hr --all', 'flux resume hr --all'],
    ['helm repo update', 'helm install a b'],
    ['talhelper gencommand kubeconfig | bash', 'talhelper gencommand upgrade | bash'],
    ['systemctl stop patching.timer', 'systemctl start patching.timer'],
    ['systemctl restart systemd-resolved', 'systemctl stop systemd-resolved'],
    ['resize2fs /dev/sda1', 'resize2fs /dev/sda1 10G'],
    ['git checkout v2', 'git push'],
    ['kubectl delete pods -A --field-selector status.phase=Failed', 'kubectl delete pods -A --field-selector status.phase!=Failed'],
    [
      'kubectl delete pods --field-selector status.phase!=Running,status.phase!=Pending,status.phase!=Unknown',
      'kubectl delete pods --field-selector status.phase!=Running,status.phase!=Pending',
    ],
    ['kubectl patch --local -f pod.yaml --patch-file audit.yaml', 'kubectl patch --local=false -f pod.yaml --patch-file audit.yaml'],
    ['kubectl rook-ceph ceph osd set noout', 'kubectl rook-ceph ceph osd set pause'],
    ['kubectl exec tools -- ceph osd unset noout', 'kubectl exec tools -- rm -rf /var/lib/ceph'],
    ['find /var/log -name a -delete', 'find /var/lib -name a -delete'],
    ['sysctl -n vm.swappiness', 'sysctl -p'],
    ['virsh domstate w-1', 'virsh suspend w-1'],
  ]) {
    assert.equal(readSteps(...on('w-1', harmless!)).findings, [], harmless);
    assert.is(readSteps(...on('w-1', other!)).findings.length, 1, other);
  }
  assert.equal(
    ['system-upgrade-controller.yaml', 'upgrade-plan.yaml'].map((file) => looksDisruptive(`kubectl apply -f ${file}`)),
    [false, true],
  );
  assert.ok(isReadOnlyCommand('aws --region a ssm get-parameter --name b'));
  assert.equal(
    ['kubectl delete rolebinding a', 'kubectl delete service a', 'kubectl -n kube-system delete cm coredns'].map(looksDisruptive),
    [false, true, true],
  );
});

test('a recognized command that is not simulated is named by what it does', () => {
  assert.equal(readSteps(...on('w-1', 'apt-get upgrade -y', 'qm stop 120', 'k0s etcd leave')).findings, [
    'info: step-1 upgrades packages and may restart their services, which is not simulated',
    'error: step-2 controls a machine that is not known to be a node, which looks disruptive and is not simulated',
    'error: step-3 removes an etcd member, which looks disruptive and is not simulated',
  ]);
});

test('an upgrade to an unknown version is simulated and reported', () => {
  for (const [command, severity] of [
    ['kubeadm upgrade apply $VERSION', 'error'],
    ['aws eks update-cluster-version --name a --kubernetes-version $VERSION', 'error'],
    ['curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=$VERSION sh -', 'error'],
    ['talosctl upgrade-k8s', 'warning'],
  ]) {
    const { lines, findings } = readSteps(...on('cp-1', command!));
    assert.match(lines[0]!, /^upgrade(?! .*VERSION)/, command);
    assert.equal(findings, [`${severity}: step-1: the target version is unknown, so the changes in that version are not checked`], command);
  }
  assert.equal(readSteps(run('kubeadm upgrade apply v1.32.x')).lines, ['upgrade control-plane v1.32 cp-1']);
});

test('replacing the binary of a stopped service takes little time', () => {
  const steps = on('cp-1', 'k0s stop', 'curl -sSLf https://get.k0s.sh | K0S_VERSION=v1.31.5+k0s.0 sh', 'k0s start');
  assert.is(readSteps(...steps).lines.at(-1), 'upgrade k0s v1.31.5+k0s.0 cp-1');
  assert.ok(simulateSteps(...steps).steps.at(-1)!.to < 120_000);
});

test('a killall script stops containers until the service starts', () => {
  const impacts = (stop: string) =>
    simulateSteps(...on('w-1', stop, 'systemctl start k3s-agent'), { action: 'wait', duration: '1h' }).impacts;
  assert.is(impacts('systemctl stop k3s-agent')[0]!.certainty, 'possible');
  const { kind, certainty, from, to } = impacts('k3s-killall.sh')[0]!;
  assert.equal([kind, certainty, from, to], ['service-unreachable', 'certain', 0, 45_000]);
});

test('a power command in a script returns before the node is back', () => {
  assert.equal(stepsOf('a.sh', 'ssh hypervisor virsh reboot worker-1').steps, [{ action: 'reboot', async: true, nodes: ['worker-1'] }]);
});

long(test)('OpenShift machine config pools reboot in parallel, and the plan waits only if told to', () => {
  const reboot = run('oc adm reboot-machine-config-pool mcp/master mcp/worker');
  const next = { id: 'next', action: 'wait', duration: '1s' };
  const startsOf = (...steps: object[]) => {
    const { steps: executed } = simulateSteps(...steps, next);
    return [/control-plane\/drain/, /worker\/drain/, /^next/].map((id) => executed.find((step) => id.test(step.id))!.from > 0);
  };
  assert.equal(startsOf(reboot), [false, false, false]);
  assert.equal(startsOf(reboot, run('oc adm wait-for-node-reboot nodes --all')), [false, false, true]);
  assert.equal(startsOf({ ...reboot, gate: { command: 'oc adm wait-for-node-reboot nodes --all' } }), [false, false, true]);
  assert.match(readSteps(run('oc adm reboot-machine-config-pool mcp/infra')).findings.join(), /^error/);
});

test('an RKE2 package makes the next restart an upgrade', () => {
  assert.equal(readSteps(...on('w-1', 'yum install -y rke2-agent-1.32.1~rke2r1', 'systemctl restart rke2-agent')), {
    lines: ['run w-1', 'upgrade rke2-agent v1.32.1 w-1'],
    findings: [],
  });
});

long(test)('a drained node whose kubelet is stopped is NotReady without an outage, until it is uncordoned', () => {
  const drain = { action: 'drain', node: 'w-1' };
  const [stop, start] = on('w-1', 'systemctl stop kubelet', 'systemctl start kubelet');
  const pause = { action: 'wait', duration: '3m' };
  const isOutage = (...steps: object[]) => simulateSteps(...steps).impacts.some(({ kind }) => kind === 'node-not-ready');
  assert.not.ok(isOutage(drain, stop!, pause, start!, { action: 'uncordon', node: 'w-1' }));
  assert.ok(isOutage(drain, stop!, { action: 'uncordon', node: 'w-1' }, pause, start!));
  assert.ok(isOutage(stop!, pause, start!));
});

test('inline Plans of the system-upgrade-controller become steps, servers first', () => {
  const plan = (name: string, operator: string, more: string) => `
apiVersion: upgrade.cattle.io/v1
kind: Plan
metadata: { name: ${name} }
spec:
  nodeSelector: { matchExpressions: [{ key: node-role.kubernetes.io/control-plane, operator: ${operator} }] }
  upgrade: { image: rancher/k3s-upgrade }
  ${more}`;
  const agents = plan('agents', 'DoesNotExist', `concurrency: 2\n  version: ${unknownValue('V')}\n  prepare: { args: [prepare, servers] }`);
  const servers = plan('servers', 'Exists', 'cordon: true\n  version: v1.34.3+k3s1');
  const upgrade = { action: 'upgrade', component: 'k3s-server', to: 'v1.34.3+k3s1' };
  const byController = (...steps) => steps.map((step) => ({ ...step, controller: 'system-upgrade-controller' }));
  assert.equal(upgradePlanSteps(`${agents}\n---${servers}`, inventory!).steps, [
    { each: { nodes: ['cp-1', 'cp-2', 'cp-3'], batch: 1 }, steps: byController({ action: 'cordon' }, upgrade, { action: 'uncordon' }) },
    {
      each: { nodes: [1, 2, 3, 4].map((n) => `worker-${n}`), batch: 2 },
      steps: byController({ action: 'restart', component: 'k3s-agent' }),
    },
  ]);
  assert.equal(
    [agents, servers].map((text) => upgradePlanSteps(text, inventory!).caveats.length),
    [1, 0],
  );
  for (const text of ['', 'upgrade.cattle.io', '[ upgrade.cattle.io', '---\n# upgrade.cattle.io\n---'])
    assert.equal(upgradePlanSteps(text, inventory!).steps, []);
});

test.run();
