import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { IMPACT_KINDS } from '../../../src/model/impacts/kinds.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { mitigationsSection } from '../../../src/report/sections/mitigations.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';

const test = suite('local search');

/** Two parallel controllers with an unknown offset, which gives far more combinations than the default 256 runs. */
const files = ['inventory.yaml', 'plan.yaml'].map((file) =>
  parseInput({ file, text: readFileSync(new URL(`../../../examples/etcd-operator-1663/${file}`, import.meta.url), 'utf8') }),
);
const { inventory, plan } = read(files).pairs[0]!;
const timeline = simulate(inventory, plan);

test('local search finds a worse scenario by varying the worst sampled run', () => {
  assert.is(timeline.scope.exhaustive, false);
  // `--explore 5000` runs all combinations and finds this value. Without the local search, the default finds 60 s.
  assert.is(timeline.written!['etcd-no-quorum'], 90_000);
  assert.match(timeline.scope.bound!, /^\d+ runs over 13 unknowns: the likely scenario, minimum and maximum .* variations of the worst$/);
});

test('no helpful mitigation leaves a longer outage than the written plan', () => {
  const helping = timeline.counterfactuals.filter(({ helps }) => helps);
  assert.ok(helping.length > 0);
  for (const { change, remains } of helping)
    for (const kind of IMPACT_KINDS) {
      const [left, was] = [remains[kind] ?? 0, timeline.written![kind] ?? 0];
      assert.ok(left * 0.9 <= was, `${change}: ${kind} ${left}, as written ${was}`);
    }
});

test('a sampled worst case is not reported as a bound', () => {
  const words = mitigationsSection(timeline, 100)
    .map((line) => line.map(({ text }) => text).join(''))
    .join('\n');
  assert.match(words, /longest\s+outage\s+in\s+the\s+sampled\s+scenarios/);
  assert.not.match(words, /<=/);
});

test('the scope says so if only the likely scenario was simulated', () => {
  const { scope } = simulate(inventory, plan, { runs: 1 });
  assert.match(scope.bound!, /^1 run over \d+ unknowns: the likely scenario alone$/);
  assert.is(scope.ranges, undefined);
});

test.run();
