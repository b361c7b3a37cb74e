/** What a plan has started or removed itself costs nothing when the plan tidies it away. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainCommand, filesOf, json } from '../../engine/decision/cluster.js';
import { long } from '../../long.js';

function rulesOf(...lines: string[]) {
  const files = { ...filesOf([app('shop/api', [1])]), 'plan.sh': `set -e\n${lines.join('\n')}\n` };
  const { findings } = json(files, 'lint', 'plan.sh', '--no-mitigations');
  return findings.flatMap(({ rule, severity }) => (severity === 'info' ? [] : rule));
}

test('the deletion of a probe that the plan has started is no unknown reference', () => {
  const probe = 'kubectl run probe --image=busybox --restart=Never -- nslookup kubernetes.default';
  assert.equal(rulesOf(drainCommand('worker-4'), 'kubectl uncordon worker-4', probe, 'kubectl delete pod probe'), []);
  assert.ok(rulesOf(probe, 'kubectl -n shop delete pod probe').includes('input/reference'));
  assert.ok(rulesOf('kubectl delete pod probe', probe).includes('input/reference'));
});

long(test)('a smoke test with an idle image costs nothing, unless an option or another image could do more', () => {
  const rulesWith = (options: string) =>
    rulesOf(drainCommand('worker-4'), 'kubectl uncordon worker-4', `kubectl run probe ${options}`, 'kubectl delete pod probe');
  for (const options of ['--image=nginx', '--image registry.k8s.io/pause:3.10 --restart=Never'])
    assert.equal(rulesWith(options), [], options);
  for (const options of [
    '--image=example.com/nginx',
    '--image=nginx -l app=api',
    '--image=nginx --privileged',
    '--image=nginx -- ./migrate',
  ])
    assert.equal(rulesWith(options), ['input/plan'], options);
});

test('a host is retired if its Node is deleted before the shutdown', () => {
  const isLeftDown = (...lines: string[]) =>
    rulesOf(drainCommand('worker-4'), ...lines, 'ssh worker-4 sudo poweroff || true').includes('plan/left-down');
  assert.equal([isLeftDown(), isLeftDown('kubectl delete node worker-4')], [true, false]);
});

long(test)('a budget that the plan creates holds its drain, until the plan deletes it', () => {
  const create = 'kubectl -n shop create pdb api --selector app=api --min-available 1';
  const isBlocked = (...lines: string[]) => rulesOf(...lines, drainCommand('worker-1')).some((rule) => /block/.test(rule));
  assert.equal([isBlocked(), isBlocked(create), isBlocked(create, 'kubectl -n shop delete pdb api')], [false, true, false]);
});

test.run();
