/** The commands use the same words, options and figures. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { DRAINABLE, UPGRADABLE, WAVES } from '../../src/cli/definitions/maintenance.js';
import { app, DATA, drainCommand, filesOf, run } from '../engine/decision/cluster.js';
import { server } from '../advice/patches/cluster.js';
import { inventoryText } from './clusters.js';
import { onCluster, shop, workload } from './shop.js';
import { long } from '../long.js';

const test = suite('one language');

const FILES = filesOf([
  server('shop/web', [1], { isUndeclared: true }),
  app('shop/db', [2], { spec: DATA }),
  app('shop/bare', [3], { kind: 'Pod' }),
  server('shop/search', [4], { budget: { minAvailable: 1 } }),
]);

const flat = (text: string) => text.replaceAll(/\s+/g, ' ');

long(test)('an option that a message suggests exists for that command, unless the sentence names another program', () => {
  const runs = [
    [DRAINABLE],
    [DRAINABLE, 'worker-1', 'worker-2', 'worker-3', 'worker-4'],
    [WAVES],
    [WAVES, '--verbose'],
    [UPGRADABLE],
  ] as const;
  for (const [{ name, options }, ...args] of runs) {
    const text = flat(run(FILES, name, ...args, 'cluster.json').stdout.replaceAll(/^ *kubectl .*/gm, ''));
    const suggested = text.replaceAll(/\b(?:kubectl|premortem \w+)\b[^.;:]*/g, '').match(/(?<= --)[a-z][\w-]*/g) ?? [];
    assert.ok(suggested.length > 0, text);
    assert.equal(
      suggested.filter((one) => !options.some((option) => option.name === one)),
      [],
      text,
    );
  }
});

test('upgradable takes its version from --to, and counts as many unknowns as it lists', () => {
  const upgradable = (...args: string[]) => run(FILES, 'upgradable', ...args, 'cluster.json');
  const { stdout } = upgradable('--to', '1.36');
  assert.match(stdout, /to 1\.36/);
  assert.is(stdout, upgradable('1.36').stdout);
  assert.is(upgradable('1.36', '--to', '1.35').status, 2);
  assert.match(flat(stdout), ` ${stdout.match(/^unknown /gm)!.length} unknown`);
});

long(test)('an outage has one length in every command, and lint states its worst case', () => {
  const files = filesOf([server('shop/web', [1], { isUndeclared: true })]);
  const texts = [['drainable', 'worker-1'], ['waves'], ['fix'], ['lint', '--run', drainCommand('worker-1')]].map((args) =>
    flat(run(files, ...args, 'cluster.json').stdout),
  );
  const lengths = texts.map((text) => [
    ...new Set(text.match(/(?<=(?:unreachable for about |fail for |Ready replica for |shop\/web=))\w+/g)),
  ]);
  assert.equal(lengths, [['14s'], ['14s'], ['14s'], ['14s']]);
  assert.match(texts[3], /Lasts 14s, at worst \d+[sm]/);
});

test('INCOMPLETE names its step', () => {
  assert.match(
    flat(run(FILES, 'lint', 'cluster.json', '--run', './patch.sh worker-1').stdout),
    /INCOMPLETE.* 1 unrecognized \(`\.\/patch\.sh worker-1` \(step 1\)\)/,
  );
});

long(test)('an outage that rests on a load balancer which the input lacks is not called likely, and stays an error', () => {
  const old = { kubeletVersion: 'v1.18.6', kubeProxyVersion: 'v1.18.6' };
  const nodes = [...[1, 2, 3].map((n) => ({ name: `cp-${n}`, roles: ['control-plane'], ...old })), { name: 'w', count: 30, ...old }];
  const dns = { provider: 'coredns', pods: [1, 2].map((n) => ({ name: `coredns-${n}`, node: `cp-${n}`, ip: `10.244.${n}.2` })) };
  const commands = ['--run', 'ssh cp-3 sudo reboot -f', '--run', 'sleep 300', '--run', drainCommand('cp-1')];
  const { stdout, status } = onCluster(inventoryText({ kubernetesVersion: 'v1.18.6', nodes, dns }), 'lint', ...commands);
  assert.match(
    flat(stdout),
    /error\[outage\/dns-resolution\]: if [^[]*load balancer[^[]*\(assumed\)[^[]* Possible: it rests on an assumed fact/,
  );
  assert.is(status, 1);
});

test('the long names of a cloud leave room for the detail in 80 columns', () => {
  const cluster = shop(2, [workload('db', [1])]).replaceAll(/"w-(\d)"/g, '"gke-production-europe-default-pool-0f3c9a71-abc$1"');
  assert.match(onCluster(cluster, 'drainable').stdout, /^gke-\S+-abc1\n +downtime +1 +\d+s +shop\/db is unreachable for about \d+s$/m);
});

test('a cluster with too many nodes is refused at its count', () => {
  for (const count of [900_000_000, 10_000])
    for (const command of ['drainable', 'waves', 'fix']) {
      const { status, stderr } = onCluster(shop(1, [workload('db', [1])], { nodes: [{ name: 'many', count }] }), command);
      assert.is(status, 2);
      assert.match(stderr, /cluster\.json:1:\d+: .*(?:1,?000,?000|the limit is 10,000)/);
    }
});

test('waves --prepare-only refuses a name that is no workload', () => {
  assert.match(run(FILES, 'waves', 'cluster.json', '--prepare-only', 'shop/wbe').stderr, /"shop\/wbe", which is no workload/);
});

test.run();
