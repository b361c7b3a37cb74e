import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { workerDocuments } from '../advice/generate.js';
import { randomOf } from '../lab/differential/generate.js';
import { propertyTests } from '../property.js';
import { predicted, readPair } from './generate.js';

const test = suite('the order and the names of workers');
const property = propertyTests(test);

/** The other names sort the other way round. Applied twice, the function restores the names. */
const rename = (text: string) => text.replace(/\bw-(\d)/g, (_, number) => `w-${9 - number}`);

function outcome(text: string) {
  const [inventory, plan] = JSON.parse(text);
  const pair = readPair(inventory, plan);
  return predicted(pair.inventory, pair.plan).map(({ kind, target, from, to, fraction, certainty, worst }) =>
    JSON.stringify([kind, target, from, to, fraction, certainty, worst.from, worst.to, worst.fraction]),
  );
}

property('reordering or renaming the workers changes no impact of a drain or a reboot', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 60, inCi: 10, minChecked: 40 }, (seed, checked) => {
    const { pick, chance } = randomOf(seed + 1);
    const documents = JSON.parse(JSON.stringify(workerDocuments(seed)));
    const { nodes, workloads } = documents[0].spec;
    if (chance(0.5)) for (const node of nodes) node.zone = pick(['a', 'b']);
    for (const workload of workloads) if (chance(0.3)) workload.spreading = 'required';
    const expected = outcome(JSON.stringify(documents)).sort();
    assert.equal(
      outcome(rename(JSON.stringify(documents)))
        .map(rename)
        .sort(),
      expected,
      'renamed',
    );
    nodes.reverse();
    assert.equal(outcome(JSON.stringify(documents)).sort(), expected, 'reordered');
    if (expected.length > 0) checked();
  }),
);

test.run();
