import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('nginx: ngx_stream_proxy_next_upstream');

const native = (kind, spec) => JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'x' }, spec });
const SERVERS = [1, 2, 3];
const INVENTORY = native('ClusterInventory', {
  etcd: { topology: 'external' },
  nodes: SERVERS.map((n) => ({ name: `cp-${n}`, roles: ['control-plane'], internalIP: `192.0.2.${n}`, kubeletVersion: 'v1.33.4' })),
});

/** Whether new connections fail while some members are down. */
function losesConnections(directive: string, down: number): boolean {
  const members = SERVERS.map((n) => `server 192.0.2.${n}:6443 max_fails=0;`).join(' ');
  const nodes = SERVERS.slice(0, down).map((n) => `cp-${n}`);
  const files = {
    'nginx.conf': `stream {\n upstream api { ${members} }\n server { listen 6443; proxy_pass api; proxy_connect_timeout 2s; ${directive} }\n}\n`,
    'inventory.json': INVENTORY,
    'plan.json': native('ChangePlan', { steps: [{ action: 'reboot', nodes, batch: down, mode: 'abrupt', duration: '4m' }] }),
  };
  const inputs = Object.entries(files).map(([file, text]) => parseInput({ file, text }));
  return check(inputs, [], { changes: false, runs: 1 }).report.timelines[0]!.impacts.some(({ kind }) => kind === 'api-unavailable');
}

for (const [directive, down, loses] of [
  ['proxy_next_upstream_tries 0;', 2, false],
  ['proxy_next_upstream_tries 1;', 1, true],
  ['proxy_next_upstream_tries 2;', 1, false],
  ['proxy_next_upstream_tries 2;', 2, true],
  ['proxy_next_upstream_timeout 0;', 2, false],
  ['proxy_next_upstream_timeout 2s;', 1, true],
  ['proxy_next_upstream_timeout 3s;', 1, false],
  ['proxy_next_upstream_timeout 3s;', 2, true],
] as const)
  test(`${directive} with ${down} down: new connections ${loses ? 'fail' : 'succeed'}`, () =>
    assert.is(losesConnections(directive, down), loses));

test.run();
