import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deployment, drainOf, lintScript, service, workers } from '../../plugins/addons/cli-lint.js';
import type { Json } from '../../plugins/addons/helpers.js';
import { long } from '../../long.js';

const test = suite('a standby in another Deployment');

const MEMBER = { image: 'example.com/store:13', labels: { cluster: 'pg' } };
const cluster = (...others: Json[]): Json[] => [
  ...workers(),
  ...deployment('pg', ['n1'], { ...MEMBER, podLabels: { role: 'master' } }),
  service('pg', { selector: { cluster: 'pg', role: 'master' } }),
  ...others,
];
const STANDBY = deployment('pg-standby', ['n2'], { ...MEMBER, podLabels: { role: 'replica' } });
const outageOf = (items: readonly Json[], node = 'n1'): string =>
  /outage\/service-unreachable (.*)/.exec(lintScript(items, drainOf(node)).lines)?.[1] ?? '';

test('the outage depends on whether the standby gets the role label', () => {
  assert.match(outageOf(cluster(...STANDBY)), /^if no other pod of db\/pg-standby takes over/);
  assert.not.match(lintScript(cluster(...STANDBY), drainOf('n1')).lines, /^error/m);
});

test('the standby itself is no endpoint', () => {
  assert.is(outageOf(cluster(...STANDBY), 'n2'), '');
});

long(test)('another program, a member of another cluster, a fixed role or a Pending pod is no standby', () => {
  for (const other of [
    [],
    deployment('pooler', ['n2'], { ...MEMBER, image: 'example.com/pooler:1' }),
    deployment('other', ['n2'], { ...MEMBER, labels: { cluster: 'other' } }),
    deployment('reader', ['n2'], { ...MEMBER, labels: { cluster: 'pg', role: 'replica' } }),
    deployment('pending', [undefined], MEMBER),
  ])
    assert.match(outageOf(cluster(...other)), /^all connections to db\/pg fail/);
});

test.run();
