/** The commands of `fix` for a cluster, pasted unchanged into a script above the drain that they protect. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { drainCommand, filesOf, json } from '../../engine/decision/cluster.js';
import { autoscaler, fix, PROBE, server } from './cluster.js';
import { long } from '../../long.js';

function verdictsOf(...apps) {
  const files = filesOf(apps);
  const verdictAfter = (commands) => {
    const script = ['#!/bin/bash', 'set -e', ...commands, drainCommand('worker-1'), ''].join('\n');
    return json({ ...files, 'run.sh': script }, 'lint', 'run.sh').verdict.code;
  };
  return [verdictAfter([]), verdictAfter(fix(files).changes.flatMap(({ commands }) => commands))];
}

long(test)('a replica, a new budget and a relaxed budget make the drain pass', () => {
  assert.equal(verdictsOf(server('shop/web', [1])), ['review-first', 'no-impact-predicted']);
  assert.equal(verdictsOf(server('shop/web', [1, 1])), ['do-not-start', 'no-impact-predicted']);
  assert.equal(verdictsOf(server('shop/web', [1, 2], { budget: { minAvailable: 2 } })), ['do-not-start', 'no-impact-predicted']);
});

test('a patch of an autoscaler or of a pod template makes the drain pass', () => {
  assert.is(verdictsOf(server('shop/web', [1]), autoscaler('shop/web', { minReplicas: 1, maxReplicas: 4 }))[1], 'no-impact-predicted');
  assert.is(verdictsOf(server('shop/web', [1], { container: PROBE }))[1], 'no-impact-predicted');
});

test.run();
