/** Commands that change pod templates roll out the workloads, and what they change stays unknown. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint, plan, resolve, script } from './helpers.js';

const test = suite('rollouts of releases and add-ons');

const SHOP = ['rollout shop/Deployment/web', 'rollout shop/Deployment/api'];
const withNewImages = (lines: string[]) => lines.map((line) => `${line} new`);

test('each Helm or add-on command rolls out the workloads that it owns', () => {
  for (const [command, expected] of [
    ['helm upgrade --install -f values.yaml shop charts/shop -n shop --version 2.0.0 --wait', withNewImages(SHOP)],
    ['helm upgrade shop ./shop --set replicas=2', SHOP],
    ['helm -n shop rollback shop 3', withNewImages(SHOP)],
    ['aws eks update-addon --cluster-name a --addon-name vpc-cni --addon-version v1.19.0', ['rollout kube-system/DaemonSet/aws-node new']],
    ['eksctl update addon --cluster a --name kube-proxy', ['restart kube-proxy']],
    ['kubectl -n shop set env deploy/web LEVEL=debug', SHOP.slice(0, 1)],
    [`kubectl -n shop patch deploy web -p '{"spec":{"template":{"spec":{"nodeSelector":{"a":"b"}}}}}'`, SHOP.slice(0, 1)],
  ] as const)
    for (const file of [script(command), plan({ action: 'run', command })]) {
      const { lines, problems, isIncomplete } = resolve(file);
      assert.equal([lines, isIncomplete], [expected, true], `${command}: ${lines.join()}`);
      assert.match(problems.join(), /^warning: .* is simulated, but what changes in the pods is unknown$/, problems.join());
    }
});

test('nothing is rolled out for another release, a dry run or a declared effect', () => {
  for (const step of [
    { command: 'helm upgrade shop charts/shop -n other' },
    { command: 'helm upgrade shop charts/shop -n shop --dry-run' },
    { command: 'helm upgrade shop charts/shop -n shop', affects: {} },
  ])
    assert.equal(resolve(plan({ action: 'run', ...step })).lines, []);
});

test('set image on a registry depends on that registry only if the new image comes from it', () => {
  const linesOf = (image: string) => resolve(script(`kubectl -n images set image ds/registry registry=${image}`)).lines;
  assert.equal(linesOf('10.96.0.20:5000/registry:3'), ['rollout images/DaemonSet/registry new']);
  assert.equal(linesOf('docker.io/registry:3'), ['rollout images/DaemonSet/registry']);
});

test('a registry that pulls from itself fails after an upgrade, and only possibly after a rollback', () => {
  const severities = (command: string) => lint(script(command), /dependency-unavailable/).map(({ severity }) => severity);
  assert.equal(severities('helm upgrade store charts/store -n images --version 2'), ['error']);
  assert.equal(severities('helm rollback store -n images'), ['warning']);
});

test.run();
