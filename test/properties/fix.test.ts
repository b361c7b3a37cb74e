/** The guarantees of `fix`, checked by linting both texts independently of the search's own scores. */
import * as fc from 'fast-check';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { STANDING } from '../../src/model/mistake.js';
import { namesOfPart } from '../../src/model/node-set.js';
import type { Report } from '../../src/model/report.js';
import { executionsOf, leafExecutions } from '../../src/engine/simulate/plan/executions.js';
import { load } from 'js-yaml';
import { cluster, fix, lint, plan, workload } from '../advice/repair/fix-project.js';
import { onFiles } from '../maintenance/shop.js';
import { propertyTests } from '../property.js';
import { SAMPLE, readPair } from './generate.js';

const test = suite('properties of fix');
const property = propertyTests(test);

const lintStatus = (text: string, inventory: string): number => onFiles({ 'plan.yaml': text, 'cluster.json': inventory }, 'lint').status;

const workloads = fc
  .array(
    fc.tuple(
      fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 3 }),
      fc.constantFrom(undefined, { minAvailable: 1 }, { maxUnavailable: 1 }, { maxUnavailable: 0 }),
    ),
    { minLength: 1, maxLength: 2 },
  )
  .map((all) => all.map(([workers, budget], index) => workload(`app${index}`, workers, { budget })));

const step = fc
  .record({
    nodes: fc.shuffledSubarray(['cp-1', 'cp-2', 'w-1', 'w-2', 'w-3', 'w-4'], { minLength: 2, maxLength: 3 }),
    batch: fc.integer({ min: 1, max: 4 }),
    mode: fc.constantFrom('graceful', 'abrupt'),
    duration: fc.constantFrom('2m', '8m'),
    shape: fc.constantFrom('action', 'parallel', 'each', 'phases'),
  })
  .map(({ nodes, batch, shape, ...facts }): object[] => {
    const reboot = { action: 'reboot', ...facts };
    const drained = [{ action: 'drain' }, reboot, { action: 'uncordon' }];
    if (shape === 'action') return [{ ...reboot, nodes, batch }];
    if (shape === 'parallel') return [{ parallel: nodes.map((node) => ({ ...reboot, node })) }];
    if (shape === 'phases') return drained.map((one) => ({ ...one, nodes }));
    return [{ each: { nodes, batch }, steps: drained }];
  });

/** The longest outage of each error, by rule and target. A missing drain is added even if it reveals a standing risk. */
function errorsOf({ findings, timelines }: Report, withStanding = true): Map<string, number> {
  const errors = new Map<string, number>();
  for (const { rule, impacts = [], attributions = [] } of findings.filter(({ severity }) => severity === 'error')) {
    const standing = withStanding ? [] : attributions.filter(({ cause }) => cause === STANDING).map(({ target }) => target);
    if (standing.length === 0) errors.set(rule, 0);
    for (const { target, from, to } of impacts
      .map((index) => timelines[0]!.impacts[index]!)
      .filter((impact) => impact.certainty !== 'possible' && !standing.includes(impact.target ?? '')))
      errors.set(`${rule} ${target}`, Math.max(errors.get(`${rule} ${target}`) ?? 0, (to ?? Infinity) - from));
  }
  return errors;
}

function rebootsOf(text: string, inventory: string): string[] {
  const pair = readPair(JSON.parse(inventory), load(text));
  return leafExecutions(executionsOf(pair.inventory, pair.plan))
    .flatMap(({ step: one, batch }) =>
      one.kind === 'action' && one.action === 'reboot'
        ? batch.parts.flatMap(namesOfPart).map((node) => `${node} ${one.mode} ${one.duration?.likely}`)
        : [],
    )
    .sort();
}

property('a fix adds or worsens no error, keeps all maintenance steps and comments, and is idempotent', async ({ forAll }) => {
  await forAll(
    fc.tuple(workloads, fc.array(step, { minLength: 1, maxLength: 2 }), fc.constantFrom(undefined, '10m')),
    { ...SAMPLE, cases: 12, inCi: 2, minChecked: 3, shrink: false },
    ([apps, groups, window], checked) => {
      const steps = groups.flat();
      const inventory = cluster(apps);
      const written = plan(steps.map((one) => `\n    - ${JSON.stringify(one)} # note`).join(''), window);
      const { text, status } = fix(written, inventory);
      const [before, after] = [errorsOf(lint(written, inventory)), errorsOf(lint(text, inventory))];
      assert.is(status, lintStatus(text, inventory));
      if (after.size > 0) assert.is(status, 1);
      if (text === written) return;
      for (const [error, length] of errorsOf(lint(text, inventory, true), false))
        assert.ok(length <= (before.get(error) ?? -1), `${error} is new or longer`);
      assert.equal(rebootsOf(text, inventory), rebootsOf(written, inventory));
      assert.is(text.match(/# note/g)?.length, steps.length);
      assert.is(fix(text, inventory).text, text);
      checked();
    },
  );
});

test.run();
