/** The mistakes of Markdown documents that hold more than one maintenance. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint } from './helpers.js';

const test = suite('a document on an assumed cluster');

const section = (title: string, ...lines: string[]) => `## ${title}\n\n\`\`\`sh\n${lines.join('\n')}\n\`\`\`\n\n`;
const drain = (node: string) => `kubectl drain ${node} --ignore-daemonsets`;
const [DRAIN, UNCORDON, REBOOT] = [drain('worker-7'), 'kubectl uncordon worker-7', 'sudo reboot'];
const KUBELET = 'sudo kubeadm upgrade node\nsudo apt-get install -y kubelet=1.34.2-1.1\nsudo systemctl restart kubelet';
const APPLY = section('Upgrade', 'sudo kubeadm upgrade apply v1.34.2');
const ANY_NODE = section('Any other', drain('<node>'), REBOOT, 'kubectl uncordon <node>');
const RUNTIME = section('Runtime', 'ssh worker-7 sudo systemctl restart containerd');
const JOIN = section('A new machine', 'sudo apt-get install -y kubelet=1.34.2-1.1', 'sudo kubeadm join 10.0.0.1:6443 --token "$TOKEN"');
const RENEWAL = section('Certificates', 'sudo kubeadm certs renew all');
const [EARLY, LEFT] = ['plan/uncordoned-too-early', 'plan/not-undone'];

const cycle = (...lines: string[]) => section('Maintenance', ...lines);

const ROW = 'kubectl get node worker-7 --no-headers';
const VERSION = "kubectl get node worker-7 -o jsonpath='{.status.nodeInfo.kubeletVersion}'";
const waiting = (...lines: string[]) => APPLY + cycle(DRAIN, KUBELET, ...lines, UNCORDON);
const restarts = (wait: string) =>
  cycle(
    'set -e',
    'for n in worker-7 worker-8; do',
    drain('$n'),
    'ssh $n sudo apt-get install -y kubelet',
    'ssh $n sudo systemctl restart kubelet',
    wait,
    'kubectl uncordon $n',
    'done',
  );
const K3S = "ssh cp-1 'curl -sfL https://get.k3s.io | sudo INSTALL_K3S_SKIP_START=true sh -s - server'";
const release = (...verbs: string[]) =>
  cycle(drain('cp-1'), K3S, ...verbs.map((verb) => `ssh cp-1 sudo systemctl ${verb} k3s`), 'kubectl uncordon cp-1');
const INVALID = 'plan/invalid-command';

const CASES: Record<string, [text: string, rules: string[]]> = {
  'a placeholder elsewhere does not move the work of a named node': [
    cycle(DRAIN, REBOOT, UNCORDON) + cycle(drain('worker-8'), REBOOT, 'kubectl uncordon worker-8') + ANY_NODE,
    [],
  ],
  'a reboot without any node still needs a drain': [cycle(REBOOT), ['plan/no-drain']],
  'a placeholder after an early uncordon is that node': [cycle(DRAIN, UNCORDON, 'ssh <worker-ip> sudo reboot'), [EARLY]],
  'earlier work on the node is no mistake': [APPLY + RUNTIME + cycle(DRAIN, KUBELET, UNCORDON), []],
  'earlier work does not hide an early uncordon': [APPLY + RUNTIME + cycle(DRAIN, UNCORDON, KUBELET), [EARLY]],
  'a later drain does not hide a missing uncordon': [cycle(DRAIN, REBOOT) + section('Variants', `${DRAIN} --force`), [LEFT]],
  'an unknown start of a service is no uncordon': [cycle(DRAIN, REBOOT) + section('Lab', 'labctl start demo.yaml'), [LEFT]],
  'a renewal in a later section is not on that worker': [cycle(DRAIN, REBOOT, UNCORDON) + RENEWAL, ['certificate/renewed-not-loaded']],
  'a script may be the uncordon': [cycle(DRAIN, REBOOT, './finish.sh worker-7'), []],
  'the installation before a join is no maintenance': [cycle(DRAIN, REBOOT, UNCORDON) + JOIN, []],
  'a join does not hide an early uncordon': [cycle(DRAIN, UNCORDON, REBOOT) + JOIN, [EARLY]],
  'nor does it in an upgrade': [APPLY + cycle(DRAIN, UNCORDON, KUBELET) + JOIN, [EARLY]],
  'a loop that filters an old row never ends': [
    waiting(`row=$(${ROW})`, 'until echo "$row" | grep -q v1.34.2; do sleep 5; done'),
    [INVALID],
  ],
  'nor does one that compares an old value': [waiting(`v=$(${VERSION})`, 'while [[ $v != v1.34.2 ]]; do sleep 5; done'), [INVALID]],
  'a loop may read its value in its body': [waiting(`v=$(${VERSION})`, `while [[ $v != v1.34.2 ]]; do sleep 5; v=$(${VERSION}); done`), []],
  'or in its test': [waiting('want=v1.34.2', ROW, `until [ "$(${VERSION})" = "$want" ]; do sleep 5; done`), []],
  'a loop may wait for a file': [waiting(ROW, 'lock=/tmp/lock', 'while [ -e "$lock" ]; do sleep 5; done'), []],
  'a shell loop runs unattended': [restarts('kubectl wait --for=condition=Ready node/$n'), ['plan/wrong-wait']],
  'a start does not load a release': [release('enable --now'), [INVALID]],
  'a start after a stop does': [release('stop', 'start'), []],
  'and so does a later restart': [release('enable --now', 'restart'), []],
};

for (const [title, [text, rules]] of Object.entries(CASES))
  test(title, () => {
    const { open } = lint({ 'notes.md': `# Notes\n\n${text}` }, '--assume-cluster');
    assert.equal(
      open.map(({ rule }) => rule).filter((rule) => !rule.startsWith('input/')),
      rules,
    );
  });

test.run();
