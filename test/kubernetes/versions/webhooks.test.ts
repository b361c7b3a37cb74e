import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { requestNotes } from '../../../src/maintenance/request-notes.js';
import { cluster, findings, parsed, upgrade } from './case.js';

const test = suite('versions/webhooks');

const hook = (resource, more = {}, rule = {}) => ({
  name: 'policy',
  rules: [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: [resource], ...rule }],
  ...more,
});
const OPEN = { failurePolicy: 'Ignore' };
const LABELLED = { objectSelector: { matchLabels: { app: 'web' } } };
const ELSEWHERE = { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'other' } } };
const workloads = [{ name: 'web', namespace: 'shop', kind: 'Deployment', pods: [{ name: 'web-1', node: 'cp-1' }] }];
const check = (rule, webhook, from = 'v1.32.9', to = 'v1.33.13') =>
  findings(`upgrade/webhook-sees-${rule}`, cluster(from, { webhooks: [webhook], workloads }), upgrade(to));

test('names a webhook that sees evictions, and fails closed or asks for them by name', () => {
  for (const webhook of [hook('pods/eviction', OPEN), hook('pods/*'), hook('*/*'), hook('*/eviction')])
    assert.match(check('evictions', webhook), /^info: webhook policy sees evictions/);
  for (const webhook of [
    hook('*'),
    hook('*/*', OPEN),
    hook('*/*', LABELLED),
    hook('*/*', ELSEWHERE),
    hook('*/*', {}, { operations: ['DELETE'] }),
  ])
    assert.is(check('evictions', webhook), '');
  assert.match(check('evictions', { name: 'policy' }), 'missing data');
});

test('the answers about drains name that webhook too', () => {
  const webhooks = [hook('pods/eviction'), hook('pods', { name: 'other' })];
  const notes = requestNotes(read(parsed(cluster('v1.32.9', { workloads, webhooks }))).inventories[0], ['cp-1']);
  assert.equal(notes, [{ kind: 'eviction-webhook', workloads: ['shop/web'], webhook: 'policy' }]);
});

test('warns about a webhook that sees a new API at the start of the API server, and names one that sees other startup objects', () => {
  assert.match(check('startup', hook('*', ELSEWHERE)), /^warning: .*ServiceCIDR, IPAddress/);
  assert.match(check('startup', hook('*'), 'v1.33.13', 'v1.34.10'), /^info: .*\(ClusterRole, /);
  assert.is(check('startup', hook('*'), 'v1.33.12'), '');
  for (const webhook of [hook('pods'), hook('*', OPEN), hook('*', LABELLED), hook('*', ELSEWHERE, { scope: 'Namespaced' })])
    assert.is(check('startup', webhook), '');
});

test.run();
