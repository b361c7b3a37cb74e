import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../../src/input/load/read.js';
import { hasTrait } from '../../../../src/model/actions.js';
import { everyStep } from '../../../../src/model/plan.js';
import { cluster, runbook } from '../helpers.js';

const actionsOf = (text) => everyStep(read([runbook('run.sh', text), cluster]).pairs[0].plan.steps).filter(({ kind }) => kind === 'action');

for (const command of [
  'drain worker-1 worker-2',
  'drain -l pool=a',
  'delete node worker-1',
  '-n shop delete pod -l app=web',
  '-n shop rollout restart deployment',
  '-n shop scale deployment --all --replicas=0',
  '-n shop set image deployment/web web=web:2',
  '-n shop delete pdb web',
  '-n kube-system rollout restart daemonset/kube-proxy',
  'apply -f web.yaml',
])
  test(`the steps of kubectl ${command} keep onFailure`, () => {
    const steps = actionsOf(`set -e\nkubectl ${command}`);
    const writes = steps.filter(({ action }) => steps.length === 1 || hasTrait(action, 'callsApi'));
    assert.equal([...new Set(writes.map(({ onFailure }) => onFailure))], ['stop']);
  });

test('the gate of talosctl health keeps continueAfter', () => {
  const [{ action, continueAfter }] = actionsOf('talosctl health --wait-timeout 1m || true\nssh cp-1 reboot');
  assert.equal([action, continueAfter], ['gate', 60_000]);
});

test.run();
