/** How the installers of k3s and RKE2 upgrade and add nodes. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { pairOf } from '../../engine/simulate/small.js';

const test = suite('read/plan: installers of k3s and RKE2');
const read = (node: string, ...commands: readonly string[]) =>
  actionsOf(pairOf({ steps: commands.map((command) => ({ action: 'run', command, node })) }).plan.steps).map(
    ({ action, component, to, role }) => [action, component, to, role].filter((word) => word !== undefined).join(' '),
  );
const RKE2 = 'curl -sfL https://get.rke2.io | INSTALL_RKE2_VERSION=v1.31.4+rke2r1 sh -';

test('RKE2 is installed first, and upgraded when its service restarts', () => {
  assert.equal(read('cp-1', RKE2, 'systemctl restart rke2-server'), ['run', 'upgrade rke2-server v1.31.4+rke2r1']);
  assert.equal(read('cp-1', `${RKE2} && systemctl restart rke2-server`), ['upgrade v1.31.4+rke2r1']);
  assert.equal(read('cp-1', 'systemctl restart rke2-server'), ['restart rke2-server'], 'nothing new was installed');
});

test('k3s that is installed without a start, or copied, is upgraded at the next restart', () => {
  assert.equal(
    read(
      'cp-1',
      'curl -sfL https://get.k3s.io | INSTALL_K3S_SKIP_START=true INSTALL_K3S_VERSION=v1.31.4+k3s1 sh -',
      'systemctl restart k3s',
    ),
    ['run', 'upgrade k3s v1.31.4+k3s1'],
  );
  const binary = 'wget -O /usr/local/bin/k3s https://github.com/k3s-io/k3s/releases/download/v1.31.4%2Bk3s1/k3s';
  assert.equal(read('cp-1', binary, 'systemctl restart k3s'), ['run', 'upgrade k3s v1.31.4+k3s1']);
});

test('the k3s installer starts k3s itself, and installs the latest version by default', () => {
  assert.equal(read('cp-1', 'curl -sfL https://get.k3s.io | sudo sh -s - server'), ['upgrade']);
  assert.equal(read('cp-1', "ssh cp-2 'curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.31.4+k3s1 sh -'"), ['upgrade v1.31.4+k3s1']);
});

test('the k3s installer is read despite K3S_TOKEN, and on an unknown host it adds a node', () => {
  const install = (rest: string) => `curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.31.4+k3s1 K3S_TOKEN=x ${rest}`;
  assert.equal(read('cp-1', install('K3S_URL=https://cp-1:6443 sh -')), ['upgrade v1.31.4+k3s1']);
  assert.equal(read('new-1', install('K3S_URL=https://cp-1:6443 sh -')), ['add worker']);
  assert.equal(read('new-1', install('sh -s - server --server https://cp-1:6443')), ['add control-plane']);
  assert.equal(read('new-1', RKE2, 'systemctl enable --now rke2-server'), ['run', 'add control-plane']);
});

test.run();
