/** An edit is judged by what it does, whatever plans lie beside it. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { application, prepared } from './prepared.js';
import { budget, deployment, diffOf, IDLE_DRILL, object, snapshot } from './pull-request.js';
import { long } from '../long.js';

const test = suite('gitops: the edit itself');

const native = (kind, spec) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'prod' }, spec });
const PLAN = { 'plan.yaml': native('ChangePlan', { steps: [{ action: 'wait', duration: '1m' }] }) };

test('an edit of the API pool fails if no member reaches an API server, and is a warning if some do', () => {
  const nodes = [...['cp-1', 'cp-2'].map((name) => ({ name, roles: ['control-plane'] })), { name: 'w-1' }];
  const pool = (port, ...members) => ({
    'haproxy.cfg': `listen api\n  mode tcp\n  bind *:${port}\n${members.map((one) => `  server ${one.split(':')[0]} ${one} check\n`).join('')}`,
  });
  const base = { 'inventory.yaml': native('ClusterInventory', { nodes }), ...pool(6443, 'cp-1:6443', 'cp-2:6443') };
  const severities = (edit, more = {}) =>
    diffOf({ ...base, ...IDLE_DRILL, ...more }, edit).findings.flatMap(({ rule, severity }) =>
      rule === 'manifest/api-pool-broken' ? severity : [],
    );
  assert.equal(severities(pool(6443, 'cp-1:6433', 'cp-2:6433')), ['error']);
  assert.equal(severities(pool(6443, 'cp-1:6443 disabled', 'cp-2:6443 disabled'), PLAN), ['error']);
  assert.equal(severities(pool(6443, 'cp-1:6443', 'w-1:6443')), ['warning']);
  assert.equal(severities(pool(8443, 'cp-1:6443', 'cp-2:6443')), ['error']);
  assert.equal(severities(pool(6443, 'cp-1:6443')), []);
  const accepted = { 'premortem.yaml': { ignores: [{ rule: 'manifest/api-pool-broken', reason: 'a local proxy listens there' }] } };
  assert.equal(severities({ ...pool(6443, 'cp-1:6433', 'cp-2:6433'), ...accepted }), []);
});

long(test)('one replica of CoreDNS fails beside an unrelated plan too', () => {
  const dns = (replicas) => ({ 'apps/dns.yaml': deployment(replicas, {}, 'coredns', 'kube-system') });
  const guard = { ...budget({ maxUnavailable: 1 }, 'coredns'), metadata: { name: 'coredns', namespace: 'kube-system' } };
  const [alone, beside] = [{}, PLAN].map((plan) => diffOf({ 'cluster.json': snapshot(guard), ...dns(2), ...plan }, dns(1)));
  assert.equal([alone.status, beside.status, beside.rules], [1, 1, alone.rules]);
});

test('the host of a deleted Ingress is needed only by a workload that stays', () => {
  const client = (name) =>
    deployment(1, { containers: [{ name, image: 'a:1', env: [{ name: 'URL', value: 'https://shop.example.com' }] }] }, name);
  const ingress = object('networking.k8s.io/v1', 'Ingress', 'web', { rules: [{ host: 'shop.example.com' }] });
  const remove = (other) => prepared({ 'web.yaml': [client('web'), ingress], 'other.yaml': other }, { 'web.yaml': undefined }).fresh;
  assert.equal(remove(deployment(1, {}, 'other')), []);
  assert.match(remove(client('other')).join(), 'Ingress shop/web is deleted');
});

test('a ConfigMap that the change creates in another namespace is a warning, unless something uses it there', () => {
  const user = (namespace) => deployment(1, { volumes: [{ name: 'a', configMap: { name: 'settings' } }] }, 'web', namespace);
  const added = [user('shop'), object('v1', 'ConfigMap', 'settings', undefined, 'lab')];
  const add = (objects) => prepared({ 'old.yaml': deployment(1, {}, 'old') }, { 'new.yaml': objects }).fresh;
  assert.match(add(added).join(), /^warning .*\(the change creates ConfigMap lab\/settings\)/);
  assert.equal(add([...added, user('lab')]), []);
});

test('the braces in the patterns of an Application are alternatives', () => {
  const app = (directory) => ({ 'app.yaml': application({ path: 'web', directory }) });
  const base = { ...app({ include: '*.yaml' }), 'web/a.yaml': deployment(1, {}, 'a'), 'web/b.yaml': deployment(1, {}, 'b') };
  const deleted = (directory) => prepared(base, app(directory)).actions.filter((action) => action.startsWith('delete'));
  assert.equal([deleted({ include: '*.{yaml,yml}' }), deleted({ exclude: '{b,c}.yaml' })], [[], ['delete Deployment shop/b']]);
});

test.run();
