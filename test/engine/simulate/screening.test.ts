import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check, readInputs } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { bisectTimeRanges } from '../../../src/engine/simulate/explore/bisect.js';
import { explore } from '../../../src/engine/simulate/explore/explore.js';
import { screenScenarios } from '../../../src/engine/simulate/explore/screening.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { createHostRanking } from '../../../src/engine/simulate/scheduler/host-ranking.js';
import { compareMitigations, compareWithFullExploration, inputsOf, PLANS } from '../../bench/screening.js';
import { planOf, rollingPatch } from '../../bench/production-cluster.js';
import { propertyTests, randomIntegers } from '../../property.js';
import { long, longExcept } from '../../long.js';

const test = suite('large clusters');
const property = propertyTests(test);

for (const name of ['rolling patch', 'control plane, then workers'] as const)
  longExcept(test, ['control plane, then'])(
    `${name}: the faster screening of large clusters reports the same as a full exploration`,
    () => {
      const result = compareWithFullExploration({ workers: 37, mixed: true }, PLANS[name], 30);
      assert.ok(result.screened);
      assert.ok(result.compared > 20);
      assert.equal(result.lost, []);
    },
  );

test('mitigations get the same verdicts on the affected workloads alone as on all workloads', () => {
  const result = compareMitigations({ workers: 40, autoscaled: true }, PLANS['rolling patch']);
  assert.ok(result.mitigations >= 2 && result.reducedRuns >= result.mitigations);
  assert.equal(result.differing, []);
  assert.ok(result.durationError < 0.05, `${result.durationError}`);
});

long(test)('mitigations are simulated with all workloads when a batch leaves little free capacity', () => {
  const result = compareMitigations({ workers: 40, autoscaled: true }, [rollingPatch(18)]);
  assert.ok(result.mitigations > 0);
  assert.is(result.reducedRuns, 0);
});

test('screening is not used if a drain may time out, because the run with maximum durations stops early', () => {
  const files = inputsOf({ workers: 12, mixed: true }, PLANS['drain timeout']);
  const { inventory, plan } = readInputs(files, { inventory: ['cluster.json'] }).pairs[0]!;
  const search = bisectTimeRanges(runToCompletion(explore(inventory, plan, 1)), inventory, plan, 1);
  assert.is(runToCompletion(screenScenarios(search, inventory, plan, 6)), undefined);
});

long(test)('the pods of every node are simulated, not only those of the first few hundred', () => {
  const names = Array.from({ length: 400 }, (_, index) => `app-${index}`);
  const spec = {
    nodes: [{ name: 'cp', roles: ['control-plane'] }, ...names.map((name) => ({ name: `node-${name}` }))],
    workloads: names.map((name) => ({ name, kind: 'Deployment', pods: [{ name: `${name}-0`, node: `node-${name}` }] })),
    services: names.map((name) => ({ name })),
  };
  const inventory = JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'c' }, spec });
  const plan = planOf([{ action: 'reboot', nodes: { role: 'worker' }, batch: 100, duration: '3m' }]);
  const { report } = check([parseInput({ file: 'case.yaml', text: `${inventory}\n---\n${plan}` })], [], { runs: 1, changes: false });
  const unreachable = report.timelines[0]!.impacts.filter(({ kind }) => kind === 'service-unreachable');
  assert.is(new Set(unreachable.map(({ target }) => target)).size, 400);
});

property('the host ranking chooses what a scan of all hosts chooses', ({ forSeeds }) => {
  for (const count of [1, 2, 7, 33])
    forSeeds({ seed: 1, cases: 1 }, (seed, checked) => {
      const pick = randomIntegers(seed);
      const ranking = createHostRanking(count);
      const scores = Array.from({ length: count }, (): number | undefined => undefined);
      for (let round = 0; round < 300; round++) {
        const host = pick(count);
        ranking.update(host, (scores[host] = [undefined, -1, 0, 0.5, 1][pick(5)]));
        const penalties = scores.map(() => [0, 1, 1, 2, Infinity, Infinity][pick(6)]!);
        const feasible = [...scores.keys()].filter((one) => scores[one] !== undefined && penalties[one]! < Infinity);
        const [expected] = feasible.sort((a, b) => penalties[a]! - penalties[b]! || scores[b]! - scores[a]!);
        assert.is(
          ranking.best((one) => penalties[one]!),
          expected,
        );
        if (expected !== undefined) checked();
      }
    });
});

test.run();
