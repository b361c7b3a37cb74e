/** No option of a simulated command is ignored silently. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { commandCaveats } from '../../../../src/input/runbooks/commands/caveats.js';
import { parseCommand } from '../../../../src/input/runbooks/commands/parse.js';
import { defineProgram, hostStep } from '../../../../src/input/runbooks/commands/program.js';

const test = suite('options that are not simulated');

const caveatsOf = (command: string) =>
  commandCaveats(parseCommand(command))
    .map(({ message, incomplete }) => `${incomplete ? 'incomplete: ' : ''}${message}`)
    .join('\n');
const INSTALLER = 'curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.31.1+k3s1';

test('a declared flag that the subcommand does not read is reported, unless it is irrelevant', () => {
  const read = ({ has }) => hostStep({ action: has('hard') ? 'shutdown' : 'reboot' });
  const program = defineProgram({ modelled: 'zone=', subcommands: { go: { modelled: 'hard d|delay=', irrelevant: 'quiet', read } } });
  const words = ['go', '--hard', '-d', '5', '--quiet', '--zone=a'];
  const { effect, unknownFlags } = program(words, { words, environment: {}, writes: [] });
  assert.equal([effect.kind, unknownFlags], ['host-step', ['--delay', '--zone']]);
});

test('an option whose effect is not simulated makes the step incomplete', () => {
  for (const [command, named] of [
    ['gcloud container clusters upgrade c --node-pool p --image-type UBUNTU_CONTAINERD', '--image-type'],
    ['kubeadm join 10.0.0.1:6443 --control-plane --patches /etc/patches', 'the patches'],
    ['kubectl -n shop rollout undo deploy/web --to-revision 3', 'revision 3'],
    ['kubectl -n shop rollout undo deploy/web', 'the earlier revision'],
    [`${INSTALLER} sh -s - server --token hunter2 --disable traefik --flannel-backend=none`, '(--disable, --flannel-backend)'],
    [`${INSTALLER} INSTALL_K3S_EXEC='--disable-kube-proxy' K3S_NODE_NAME=a sh -`, '(--disable-kube-proxy, K3S_NODE_NAME)'],
    [`${INSTALLER} sh -s - $OPTIONS`, 'those in a variable'],
  ] as const) {
    const caveats = caveatsOf(command);
    assert.ok(caveats.startsWith('incomplete: ') && caveats.includes(named) && !caveats.includes('hunter2'), `${command}: ${caveats}`);
  }
});

test('options without an effect are not reported', () => {
  for (const command of [
    `${INSTALLER} K3S_URL=https://a:6443 K3S_TOKEN=$TOKEN sh -s - agent --token $TOKEN --server=$URL`,
    'kubectl -n shop drain w-1 --ignore-daemonsets --timeout=5m',
    'kubectl -n shop rollout restart deploy/web',
    'kubectl -n shop delete pod web-0 --force --grace-period=0',
    'shutdown -h now',
    'etcdctl --endpoints=https://127.0.0.1:2379 defrag --cluster',
    'az aks upgrade -g g --name c -k 1.31.1 --yes',
    'az aks nodepool upgrade -g g --cluster-name c -n p --node-image-only --undrainable-node-behavior Cordon',
    'az aks nodepool add -g g --cluster-name c -n p --enable-cluster-autoscaler --min-count 1 --max-count 3',
    'eksctl create nodegroup --cluster c --name p --nodes 2 --nodes-min 1 --nodes-max 3 --timeout 40m',
    'eksctl upgrade cluster --name c --version 1.31 --approve',
    'gcloud container node-pools create p --cluster c --enable-autoscaling --max-nodes 3',
    'talosctl -n w-1 upgrade --image ghcr.io/siderolabs/installer:v1.9.0 --preserve --wait',
  ])
    assert.is(caveatsOf(command), '', command);
});

test.run();
