import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { commandCaveats } from '../../../../src/input/runbooks/commands/caveats.js';
import { parseCommand } from '../../../../src/input/runbooks/commands/parse.js';
import { impactKinds, pool } from '../../../plugins/pools/helpers.js';
import { web } from '../../../engine/simulate/small.js';
import { outline } from '../shell-outline.js';

const test = suite('kubectl: invalid selectors');
const errorsOf = (args) =>
  commandCaveats(parseCommand(`kubectl ${args}`)).flatMap(({ severity, key }) => (severity === 'error' ? key : []));

test('an invalid selector is an error in every subcommand', () => {
  assert.equal(errorsOf(`drain worker-1 --pod-selector='!owner[?(@.kind=="Job")]'`), ['invalid --pod-selector']);
  for (const args of [
    'drain -l pool=a*',
    '-n shop delete pod -l app:web',
    'get pods -Al a=b,',
    'wait pod --for=delete --selector "a in b"',
  ])
    assert.equal(errorsOf(args), ['invalid --selector'], args);
  for (const args of ['get nodes --field-selector status.phase=Ready', 'delete pods --field-selector spec.nodeName'])
    assert.equal(errorsOf(args), ['invalid --field-selector'], args);
});

test('valid, empty and unknown selectors are no error, nor are the flags of other programs', () => {
  for (const args of [
    'drain worker-1 --pod-selector=',
    'drain worker-1 --pod-selector "app!=$APP"',
    'exec web ls -l /data',
    'get pods --field-selector spec.nodeName=a,status.phase!=Failed',
    'get events --field-selector reason=Killing',
  ])
    assert.equal(errorsOf(args), [], args);
});

test('a script sees the command fail', () => {
  const drain = 'kubectl drain worker-1 --pod-selector a:b';
  assert.is(outline(`${drain}; ssh worker-1 reboot`), 'run; reboot& worker-1');
  assert.is(outline(`${drain} && ssh worker-1 reboot`), 'run');
  assert.is(outline('for n in $(kubectl get nodes -o name -l a:b); do kubectl drain $n; done'), 'run');
});

test('a drain step with an invalid pod selector fails and evicts nothing', () => {
  const drain = (podSelector) =>
    impactKinds({ nodes: pool('a', 2), workloads: [web({}, ['a-1'])] }, [
      { action: 'drain', node: 'a-1', flags: { ignoreDaemonsets: true, podSelector } },
    ]);
  assert.equal(drain('app:web'), ['drain-failed']);
  assert.ok(drain('app=web').includes('service-unreachable'));
});

test.run();
