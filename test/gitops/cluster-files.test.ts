/** A pull request without a plan or a drill that edits a file of the cluster. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { root } from '../cli/premortem.js';
import { INVENTORY, STYLES } from '../lab/balancer-edits/styles.js';
import { diffOf, IDLE_DRILL, object } from './pull-request.js';
import { long, longExcept } from '../long.js';

const test = suite('gitops: edited cluster files');

const STRICT = ['--fail-on', 'review-first'];
/** No kubelet 1.18 has the whole fix, so the control plane is one minor version ahead. */
const INCIDENT = readFileSync(join(root, 'examples/master-reboot/inventory.yaml'), 'utf8').replace(
  'kubernetesVersion: v1.18.6',
  'kubernetesVersion: v1.19.16',
);

/** The fix of each cause, by the rule that names the cause. */
const FIXES: Record<string, (text: string) => string> = {
  'balancer/keeps-dead-connections': (text) => text.replace('serviceDownAction: none', 'serviceDownAction: reset'),
  'dns/replicas-on-control-plane': (text) => text.replaceAll('node: master-', 'node: worker-'),
  'kubelet/dead-connection-pool': (text) => text.replaceAll('kubeletVersion: v1.18.6', 'kubeletVersion: v1.19.16'),
};

const fixed = (rules: string[]) => ({ 'inventory.yaml': rules.reduce((text, rule) => FIXES[rule](text), INCIDENT) });

for (const cause of Object.keys(FIXES))
  longExcept(test, ['dns/replicas-on-control-plane'])(`diff names ${cause} when a change brings that cause of the incident back`, () => {
    const others = Object.keys(FIXES).filter((rule) => rule !== cause);
    for (const kept of [[], others]) {
      const { status, rules, json } = diffOf(fixed([cause, ...kept]), fixed(kept), STRICT);
      assert.ok(rules.includes(cause), `with ${kept.length} other fixes: ${JSON.stringify(json.differences)}`);
      assert.is(status, 1);
    }
  });

test('an edit with an unknown effect is named, fails review-first at its line, and shows no credential', () => {
  const { text } = STYLES[0];
  const base = { 'inventory.json': INVENTORY, 'haproxy.cfg': text, ...IDLE_DRILL };
  const edit = { 'haproxy.cfg': `${text}\n    stats auth admin:hunter2\n` };
  const lenient = diffOf(base, edit);
  assert.is(lenient.status, 0);
  assert.match(lenient.remarks, "Not judged: haproxy.cfg (the API's load balancer api: stats auth)");
  const strict = diffOf(base, edit, STRICT);
  assert.is(strict.status, 1);
  assert.match(strict.lineAt(strict.findings[0].location), 'stats auth');
  assert.not.match(JSON.stringify(strict.json), 'hunter2');
  assert.equal(diffOf(base, { 'haproxy.cfg': edit['haproxy.cfg'].replace('hunter2', 'hunter3') }, STRICT).findings, strict.findings);
});

long(test)('a renamed load balancer keeps its outages, and fails only if they grow', () => {
  const { text } = STYLES[2];
  const base = { 'inventory.json': INVENTORY, 'haproxy.cfg': text };
  const renamed = text.replace('listen ingress', 'listen main');
  assert.is(diffOf(base, { 'haproxy.cfg': renamed }, STRICT).status, 0);
  assert.is(diffOf(base, { 'haproxy.cfg': `${renamed} fall 9` }, STRICT).status, 1);
});

long(test)("an edit of the DaemonSet that holds the API's virtual IP is not judged, and neither is its removal", () => {
  const labels = { app: 'kube-vip' };
  const kubeVip = (address: string, more = {}) => {
    const containers = [
      { name: 'vip', image: 'ghcr.io/kube-vip/kube-vip:v0.8.9', args: ['manager', '--controlplane', `--address=${address}`] },
    ];
    const template = { metadata: { labels }, spec: { containers, ...more } };
    return object('apps/v1', 'DaemonSet', 'kube-vip', { selector: { matchLabels: labels }, template }, 'kube-system');
  };
  const base = { 'inventory.json': INVENTORY, 'apps/vip.yaml': kubeVip('192.0.2.10'), ...IDLE_DRILL };
  for (const edited of [kubeVip('192.0.2.9'), kubeVip('192.0.2.10', { nodeSelector: { role: 'none' } }), undefined]) {
    const { status, remarks } = diffOf(base, { 'apps/vip.yaml': edited }, STRICT);
    assert.match(remarks, /Not judged: apps.vip.yaml .*DaemonSet/);
    assert.is(status, 1);
  }
});

test.run();
