import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint } from '../../input/assumed/helpers.js';

const test = suite('new credentials of a node');

const mistakesIn = (name: string, ...lines: string[]) =>
  lint({ [name]: `${lines.join('\n')}\n` }).items.filter((item) => !item.startsWith('input/'));
const inScript = (...lines: string[]) => mistakesIn('plan.sh', ...lines.map((line) => line.replace(/^(?!set )/, 'ssh cp-1 sudo ')));
/** The first command is in line 3. */
const inDocument = (...lines: string[]) => mistakesIn('plan.md', '# Certificates', '```bash', ...lines, '```');

const REMOVE = 'mv /etc/kubernetes/kubelet.conf /root/old/';
const GENERATE = 'kubeadm init phase kubeconfig kubelet';
const RESTART = 'systemctl restart kubelet';

test('a restart must not follow a failure to generate the files that were removed', () => {
  assert.equal(inScript(REMOVE, GENERATE, RESTART), ['plan/failure-ignored:2']);
  assert.equal(inScript('set -e', REMOVE, GENERATE, RESTART), []);
});

test('files that are generated again must be loaded', () => {
  assert.equal(inScript('set -e', REMOVE, GENERATE), ['certificate/renewed-not-loaded:3']);
  assert.equal(inDocument(REMOVE, GENERATE), ['certificate/renewed-not-loaded:4']);
  assert.equal(inDocument(REMOVE, GENERATE, RESTART), []);
});

test('the first files of a node replace nothing', () => {
  assert.equal(inScript(GENERATE, RESTART), []);
  assert.equal(inScript(GENERATE), []);
});

test('a renewal must be loaded, even if the document names no node', () => {
  assert.equal(inDocument('kubeadm certs renew all'), ['certificate/renewed-not-loaded:3']);
  assert.equal(inDocument('kubeadm certs renew all', 'reboot'), []);
});

test.run();
