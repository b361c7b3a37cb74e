import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { apiServiceDifferences } from '../../../src/maintenance/gate/recovery/api-service.js';
import { checking, host, item } from './states.js';

const test = suite('gate: the Service default/kubernetes');

const server = (number: number, last = number, role = 'control-plane') =>
  host(`cp-${number}`, {
    'metadata.labels': { [`node-role.kubernetes.io/${role}`]: '' },
    'status.addresses': [{ type: 'InternalIP', address: `10.0.0.${last}` }],
  });
const leadsTo = (...lasts: number[]) => [
  item('v1', 'Service', 'default/kubernetes'),
  item('discovery.k8s.io/v1', 'EndpointSlice', 'default/kubernetes', {
    'metadata.labels': { 'kubernetes.io/service-name': 'kubernetes' },
    endpoints: lasts.map((last) => ({ addresses: [`10.0.0.${last}`] })),
  }),
];
const compared = checking(apiServiceDifferences);
const BEFORE = [server(1), server(2), leadsTo(1, 2)];

test('an endpoint whose node was replaced, or has another address, blocks', () => {
  for (const successor of [server(3), server(1, 3)])
    assert.match(compared(BEFORE, [successor, server(2), leadsTo(1, 2)]).text, /^blocks: .* leads to 10.0.0.1, the former address of cp-1/);
});

test('a server that advertises a foreign address blocks, although the number of endpoints is the same', () => {
  assert.equal(compared(BEFORE, [server(1), server(2), leadsTo(1, 99)]).text.split('\n'), [
    'blocks: Service default/kubernetes leads to 10.0.0.99, which no control-plane node has',
    'blocks: Service default/kubernetes has no endpoint for the API server on cp-2',
  ]);
});

test('a new API server blocks until it is an endpoint, and a new etcd node does not', () => {
  assert.is(compared(BEFORE, [...BEFORE, server(3)]).outcome, 'blocks');
  assert.is(compared(BEFORE, [server(3), server(2), leadsTo(2, 3)]).outcome, '');
  assert.is(compared(BEFORE, [...BEFORE, server(3, 3, 'etcd')]).outcome, '');
});

test('the addresses of a provider or of another network may change', () => {
  for (const node of [host('worker-1'), server(1)]) assert.is(compared([node, leadsTo(81, 82)], [node, leadsTo(83, 84)]).outcome, '');
});

test('a fault that the earlier state has does not block', () => {
  const items = [server(1), server(2), leadsTo(1, 99)];
  assert.is(compared(items, items).outcome, 'there-before,there-before');
});

test.run();
