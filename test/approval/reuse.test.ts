/** An entry survives the reuse of its runbook for another node of the same role. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint } from '../advice/mistakes/cluster.js';

const test = suite('the reuse of a runbook');

const scriptFor = (drained: string, asked = drained) =>
  [
    'set -e',
    `kubectl drain ${drained} --ignore-daemonsets --timeout=5m`,
    `key=$(ssh ${asked} cat /etc/machine-id)`,
    './register "$key"',
    `kubectl uncordon ${drained}`,
    '',
  ].join('\n');

function statusOf(script: string, entries: readonly object[]) {
  const ignores = entries.map((entry) => ({ ...entry, reason: 'reviewed' }));
  return lint({ 'p.sh': script, 'premortem.yaml': JSON.stringify({ ignores }) }, '--no-mitigations').status;
}

test('work on a value that was looked up for the node stays accepted for another node of its role, and for no other value', () => {
  const entries = lint({ 'p.sh': scriptFor('cp-2') }, '--no-mitigations').findings.flatMap(({ accept = [] }) => accept);
  assert.is(statusOf(scriptFor('cp-3'), entries), 0);
  assert.is(statusOf(scriptFor('w-3'), entries), 1);
  assert.is(statusOf(scriptFor('cp-3', 'cp-2'), entries), 1);
  assert.is(statusOf(scriptFor('cp-2', 'cp-1'), entries), 1);
});

test('a stored entry that is bound to the name of the node still applies to that node', () => {
  const stored = { rule: 'input/plan', plan: 'p.sh', command: './register ${key}', doubt: 'fb283865d716669634b40bee9f700000' };
  assert.is(statusOf(scriptFor('cp-2'), [stored]), 0);
  assert.is(statusOf(scriptFor('cp-2', 'cp-1'), [stored]), 1);
});

test.run();
