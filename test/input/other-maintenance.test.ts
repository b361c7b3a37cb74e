import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deployment, drainOf, lintScript, runOn, workers } from '../plugins/addons/cli-lint.js';
import type { Json } from '../plugins/addons/helpers.js';
import { long } from '../long.js';

const test = suite('a node that reports a maintenance');

const cluster = (type: string, status = 'True', host = 'n2', spec: Json = {}): Json[] => [
  ...workers((name) => (name === host ? { conditions: [{ type, status }], spec } : {})),
  ...deployment('web', ['n1', 'n2']),
];
const hasDoubt = (items: readonly Json[], node = 'n1'): boolean => /reports a maintenance/.test(lintScript(items, drainOf(node)).lines);

long(test)('is a doubt for the disruption of another node while the work is in progress', () => {
  for (const type of ['MaintenanceInProgress', 'DrainInProgress', 'GracefulNodeShutdownInProgress'])
    assert.ok(hasDoubt(cluster(type)), type);
  for (const items of [cluster('MaintenanceInProgress', 'False'), cluster('MaintenancePlanned'), cluster('Drained')])
    assert.not(hasDoubt(items));
  assert.match(runOn(cluster('DrainInProgress'), ['drainable', 'n1']).stdout.replaceAll(/\s+/g, ' '), 'n2 reports a maintenance');
});

test('is no doubt for its own drain, or once it is cordoned and empty', () => {
  assert.not(hasDoubt(cluster('MaintenanceInProgress'), 'n2'));
  assert.not(hasDoubt(cluster('MaintenanceInProgress', 'True', 'n3', { unschedulable: true })));
  assert.ok(hasDoubt(cluster('MaintenanceInProgress', 'True', 'n2', { unschedulable: true })));
});

test.run();
