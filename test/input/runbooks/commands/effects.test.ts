import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deletesOf, EFFECT_TAGS, type EffectTag, hasTag } from '../../../../src/model/effects.js';
import { parseCommand } from '../../../../src/input/runbooks/commands/parse.js';
import { isReadOnlyCommand, looksDisruptive } from '../../../../src/input/runbooks/commands/steps.js';
import { readSteps, run } from './helpers.js';

const test = suite('commands: effects and flags');

/** A command with the effect, and a similar one without it. */
const EXAMPLES: Record<EffectTag, [string, string]> = {
  'backs-up-etcd': ['etcdctl $CERTS snapshot save a.db', 'ls /var/backups/etcd-snapshots'],
  'may-remove-etcd-member': ['etcdctl member remove 1', 'etcdctl member list'],
  'renews-certificates': ['kubeadm -v 5 certs  renew all', 'kubeadm certs renew --help'],
  'generates-credentials': ['kubeadm init phase kubeconfig all', 'kubeadm init phase kubeconfig admin'],
  'replaces-ca': ['cd /etc/kubernetes/pki && rm -f ca.key', 'cp /etc/kubernetes/pki/ca.key /root'],
  'restarts-static-pods': ['pkill kube-apiserver', 'crictl ps; ls /etc/kubernetes/manifests'],
  'upgrades-packages': ['pdsh -a apt-get -y upgrade', 'apt-get -s upgrade'],
  'requests-reboot': ['touch /var/run/reboot-required', 'test -f /var/run/reboot-required'],
  'restarts-networkd': ['systemctl restart systemd-networkd', 'systemctl status systemd-networkd'],
  'flushes-firewall': ['iptables -t nat -F', 'iptables-restore -n rules'],
  'resets-helm-values': ['helm upgrade edge repo/edge --set level=debug', 'helm upgrade edge repo/edge -f values.yaml --set level=debug'],
  'deletes-conntrack-entries': ['ansible all -a "conntrack -p udp -D"', 'conntrack -L'],
  'disables-swap-at-boot': ['sed -i.bak /swap/d /etc/fstab', 'grep swap /etc/fstab'],
  'stops-automatic-upgrades': ['systemctl mask apt-daily.timer', 'systemctl unmask apt-daily.timer'],
  'pauses-scale-down': ['kubectl annotate no a karpenter.sh/do-not-disrupt="true"', 'kubectl annotate no a karpenter.sh/do-not-disrupt-'],
  'pauses-remediation': [`kubectl patch cluster a -p '{"spec":{"paused":true}}'`, `kubectl patch cluster a -p '{"spec":{"paused":false}}'`],
  'pauses-kured': ['kubectl annotate ds kured weave.works/kured-node-lock=a', 'kubectl get ds kured -o yaml | grep nodeSelector'],
  'deletes-volume-claims': ['kubectl delete pvc/data', 'kubectl delete pod pvc-viewer'],
};

for (const tag of EFFECT_TAGS)
  test(`the effect ${tag} is detected in a command, but not in a similar command, an echo or a comment`, () => {
    const [command, similar] = EXAMPLES[tag];
    const commands = [command, similar, `echo ${JSON.stringify(command)}`, `true # ${command}`];
    assert.equal(
      commands.map((text) => hasTag({ effects: parseCommand(text) }, tag)),
      [true, false, false, false],
    );
  });

test('wrappers such as sudo do not change the effect of a command', () => {
  for (const wrapper of ['sudo', 'sudo -E', 'sudo -iu root --', 'env A=b nice -n 5', 'timeout 5m', 'ssh -p22 bastion -t', 'k3s'])
    assert.equal(deletesOf({ effects: parseCommand(`${wrapper} kubectl delete namespace shop`) }).namespaces, ['shop'], wrapper);
});

test('an undeclared flag is reported by name', () => {
  for (const [command, flag, action] of [
    ['oc adm drain w-1 --frobnicate', '--frobnicate', 'run'],
    ['systemctl --host=other restart kubelet', '--host', 'run'],
    ['kubeadm upgrade apply v1.32.1 --skip-phases addon', '--skip-phases', 'upgrade'],
    ['az aks upgrade -n c -k 1.32.1 --control-plane-only --no-wait', '--no-wait', 'upgrade'],
    ['talosctl reboot --new=secret', '--new', 'reboot'],
    ['shutdown -r +5', '+5', 'reboot'],
  ] as const) {
    const { lines, findings } = readSteps(run(command, { node: 'cp-1' }));
    assert.is(lines[0]!.split(' ')[0], action, command);
    assert.is(findings.filter((finding) => finding.startsWith('warning') && finding.includes(` ${flag} `)).length, 1, command);
  }
  assert.equal(readSteps(run('kubectl --token=a -v6 cordon w-1 --dry-run=none')), { lines: ['cordon w-1'], findings: [] });
});

test('a kubelet package and a later restart on the same node are an upgrade', () => {
  const restart = (node: string) => run('systemctl restart kubelet', { node });
  assert.equal(readSteps(run('ssh w-1 apt-get install -y kubelet=1.32.1-1.1'), restart('w-2'), restart('w-1'), restart('w-1')), {
    lines: ['run w-1', 'restart kubelet w-2', 'upgrade kubelet v1.32.1 w-1', 'restart kubelet w-1'],
    findings: [],
  });
});

test('compound commands are split into as many steps as in the last release, which keeps their ids', () => {
  for (const [command, count] of [
    ["ssh w-1 'systemctl stop kubelet && ./own.sh && systemctl start kubelet'", 3],
    ['systemctl enable kubelet && systemctl restart kubelet', 2],
    ['mkdir -p /a && kubeadm upgrade node', 2],
    ['ssh w-1 apt-get -y upgrade && ssh w-1 reboot', 2],
    ['apt-get update && apt-get install -y containerd && systemctl restart containerd', 1],
  ] as const)
    assert.is(readSteps(run(command, { node: 'w-1' })).lines.length, count, command);
});

test('a node that kubeadm resets in a loop does not return with a reboot', () => {
  const loop = (next: string) => readSteps({ each: { nodes: ['w-1'] }, steps: [run('kubeadm reset -f'), run(next)] });
  assert.equal(loop('kubeadm join cp-1:6443').lines, ['remove', 'add']);
  assert.equal(loop('reboot').lines, ['remove', 'wait']);
});

test('an upgrade with a failure handler is simulated as succeeding', () => {
  assert.equal(readSteps(run('kubeadm upgrade apply -y v1.32.1 || ./own.sh')).lines, ['upgrade control-plane v1.32.1 cp-1']);
});

test('here-documents, redirections, substitutions and broken quoting cannot hide a disruptive command', () => {
  for (const command of [
    'ssh a <<EOF\nreboot\nEOF',
    'sh <<< reboot',
    '{ echo b; } > /proc/sysrq-trigger',
    'kubectl drain <node>',
    'ls; reboot "',
    `${'sudo '.repeat(1000)}reboot`,
    'cat <(reboot)',
  ])
    assert.equal([isReadOnlyCommand(command), looksDisruptive(command)], [false, true], command.slice(0, 40));
});

test('only control plane nodes leave etcd when several nodes are reset', () => {
  const { lines, findings } = readSteps(run('kubeadm reset -f', { nodes: ['cp-1', 'w-1'] }));
  assert.equal(lines, ['etcd-member remove cp-1', 'remove cp-1 w-1']);
  assert.match(findings.join(), /^warning: .* no step deletes its Node or joins a node$/);
});

test('unloading a module after a reset has no effect', () => {
  assert.equal(readSteps(run('kubeadm reset -f', { node: 'w-1' }), run('modprobe -r ipip', { node: 'w-1' })).findings, []);
});

test('help for a group of subcommands changes nothing', () => assert.equal(readSteps(run('kubeadm upgrade -h')).findings, []));

test('scaling everything in a namespace without workloads is a warning', () => {
  const severities = (namespace: string) =>
    readSteps(run(`kubectl -n ${namespace} scale deploy --all --replicas=0`)).findings.map((finding) => finding.split(':')[0]);
  assert.equal(severities('empty'), ['warning']);
  assert.ok(severities('kube-system').includes('error'));
});

test('talosctl etcd remove-member removes a member, and listing members does not', () => {
  const removes = (words) => hasTag({ effects: parseCommand(`talosctl -n cp-1 etcd ${words}`) }, 'may-remove-etcd-member');
  assert.equal(['remove-member 8e9e05c52164694d', 'members'].map(removes), [true, false]);
});

test.run();
