/** Factorised and full exploration agree: on plans small enough to run every combination, leaving most of them out changes no answer. */
import * as fc from 'fast-check';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Impact } from '../../src/model/timeline.js';
import { aggregateImpacts } from '../../src/engine/simulate/results/aggregate.js';
import { explore, type Exploration } from '../../src/engine/simulate/explore/explore.js';
import { runToCompletion } from '../../src/engine/simulate/explore/work.js';
import { intervalWeight } from '../../src/engine/simulate/results/worst-case.js';
import { workerCase } from '../advice/generate.js';
import { propertyTests } from '../property.js';
import { cases, inventoryDocument, planDocument, readPair, type Case } from './generate.js';

const test = suite('factorised exploration');
const property = propertyTests(test);
/** More combinations than this are not all run here. */
const FULL = 240;

type Bag = Record<string, unknown>;

/** Which facts and durations are removed from a case. */
const gaps = fc.record({
  rejoin: fc.boolean(),
  down: fc.boolean(),
  version: fc.boolean(),
  steps: fc.array(fc.constantFrom('nothing', 'nothing', 'mode', 'duration', 'downtime', 'replacement', 'range'), {
    minLength: 6,
    maxLength: 6,
  }),
});

function forget(made: Case, gap: { rejoin: boolean; down: boolean; version: boolean; steps: string[] }) {
  const inventory = inventoryDocument(made);
  const spec = inventory.spec as Bag;
  if (gap.rejoin) spec.etcd = { topology: 'stacked', rejoin: { least: '0s', likely: '20s', most: '15m' } };
  const [balancer] = spec.loadBalancers as [Bag];
  if (gap.down) for (const field of ['serviceDownAction', 'onMarkedDown']) delete balancer[field];
  if (gap.version) for (const node of spec.nodes as Bag[]) delete node.kubeProxyVersion;
  const plan = planDocument(made);
  for (const [index, step] of (plan.spec as { steps: Bag[] }).steps.entries()) {
    const what = gap.steps[index]!;
    if (what === 'range' && typeof step.duration === 'string') {
      const seconds = Number.parseInt(step.duration, 10);
      step.duration = { least: `${Math.ceil(seconds / 2)}s`, likely: `${seconds}s`, most: `${seconds * 2}s` };
      delete step.downtime;
    } else delete step[what];
  }
  return readPair(inventory, plan);
}

const answers = (exploration: Exploration): Impact[] => aggregateImpacts(exploration, 100);

const summarizeImpact = ({ kind, class: key, from, to, fraction, pinned, certainty, worst }: Impact) => ({
  kind,
  class: key,
  from,
  to,
  fraction,
  pinned,
  certainty,
  worst: worst.to === null ? null : intervalWeight(worst),
});

property('skipping combinations of independent unknowns changes no certainty, interval or worst case', async ({ forAll }) => {
  let saved = 0;
  await forAll(fc.tuple(cases, gaps), { seed: 20261124, cases: 42, inCi: 10, minChecked: 15, shrink: false }, ([made, gap], checked) => {
    const { inventory, plan } = forget({ ...made, moves: made.moves.slice(0, 4) }, gap);
    const full = runToCompletion(explore(inventory, plan, FULL, { always: 'product' }));
    if (full.factorised || full.runs.length < 12) return;
    const part = runToCompletion(explore(inventory, plan, 4 * FULL, { always: 'factorised' }));
    if (!part.exhaustive) return;
    assert.equal(answers(part).map(summarizeImpact), answers(full).map(summarizeImpact));
    checked();
    if (part.runs.length * 2 <= full.runs.length) saved++;
  });
  assert.ok(saved > 0, 'no case needed fewer runs');
});

property(
  'drains and reboots of workers get the answer of the full product, and at least half of them with half of its runs',
  ({ forSeeds }) => {
    const shares: number[] = [];
    forSeeds({ seed: 1, cases: 40, inCi: 12, minChecked: 3 }, (seed, checked) => {
      const { inventory, plan } = workerCase(seed);
      const usual = runToCompletion(explore(inventory, plan, FULL));
      if (!usual.factorised || !usual.exhaustive) return;
      const full = runToCompletion(explore(inventory, plan, FULL, { always: 'product' }));
      if (full.factorised) return;
      const ends = ({ runs }: Exploration) => [...new Set(runs.map(({ end, stuck }) => `${end} ${stuck?.step.id}`))].sort();
      assert.equal(answers(usual).map(summarizeImpact), answers(full).map(summarizeImpact));
      assert.equal(ends(usual), ends(full));
      checked();
      shares.push(usual.runs.length / full.runs.length);
    });
    const halved = shares.filter((share) => share <= 0.5).length;
    assert.ok(halved * 2 >= shares.length, `only ${halved} of ${shares.length} cases took half of the runs or fewer`);
    assert.ok(Math.max(...shares) < 1, 'a case saved no run');
  },
);

test.run();
