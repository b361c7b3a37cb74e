/** What `drainable` prints for a drain is run through `lint`, which reads the commands as it would a user's. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainable, drainCommand, filesOf, json } from '../engine/decision/cluster.js';
import { served } from '../engine/decision/serving.js';
import type { Item } from '../maintenance/gate/cluster.js';
import { randomOf } from '../lab/differential/generate.js';
import { propertyTests } from '../property.js';

const test = suite('properties of the preparation');
const property = propertyTests(test);

function randomApps(seed: number): Item[][] {
  const { pick, chance } = randomOf(seed);
  return Array.from({ length: pick([2, 3, 4]) }, (_, index) => {
    const id = `${pick(['shop', 'dev'])}/app-${index}`;
    if (chance(0.15)) {
      const job = app(id, [1], { kind: 'Job', spec: { restartPolicy: 'Never' } });
      job[0].spec.backoffLimit = pick([0, 3]);
      return job;
    }
    const apart = { labelSelector: { matchLabels: { app: `app-${index}` } }, topologyKey: 'kubernetes.io/hostname' };
    const workers = pick([[1], [1], [1], [1, 1], [1, 2], [1, 2, 3, 4]]);
    const spec = pick([
      {},
      {},
      {},
      { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } },
      { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } } },
      { overhead: { cpu: pick(['2', '5']) } },
    ]);
    const rollingUpdate = { maxSurge: pick([0, 1, '25%', '100%']), maxUnavailable: pick([1, '25%', '25%']) };
    const options = {
      kind: pick(['Deployment', 'Deployment', 'Deployment', 'StatefulSet']),
      start: pick([4, 12, 90]),
      spec,
      ...(chance(0.3) && { sleep: pick([5, 20]) }),
      ...(chance(0.15) && { probe: false as const }),
      ...(chance(0.15) && { service: false as const }),
      ...(chance(0.3) && { budget: pick([{ maxUnavailable: 1 }, { minAvailable: 1 }, { maxUnavailable: 0 }]) }),
      ...(chance(0.3) && { owner: { strategy: { type: 'RollingUpdate', rollingUpdate } } }),
    };
    return served(workers, options, id);
  });
}

const harmed = (harms: Item[]): string[] => harms.filter(({ result }) => result !== 'safe').map(({ target }) => target);

property('with the printed commands, the avoided harms are gone and no other is new', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 12, inCi: 4, minChecked: 5 }, (seed, checked) => {
    const files = filesOf(randomApps(seed));
    const { harms, preparation } = drainable(files, 'worker-1');
    if (preparation.commands.length === 0) return assert.equal(preparation.avoids, []);
    const runs = [...preparation.commands, drainCommand('worker-1')].flatMap((command) => ['--run', command]);
    const { decision, steps } = json(files, 'lint', 'cluster.json', ...runs).timelines[0];
    assert.is(steps.at(-1).action, 'drain', 'the plan reaches the drain');
    const allowed = harmed(harms).filter((target) => !preparation.avoids.includes(target));
    assert.equal(
      harmed(decision.harms).filter((target) => !allowed.includes(target)),
      [],
    );
    checked();
  }),
);

test.run();
