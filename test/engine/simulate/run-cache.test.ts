import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Scenario } from '../../../src/engine/simulate/engine/choices.js';
import { createRunCache } from '../../../src/engine/simulate/explore/run-cache.js';
import { simulationWork } from '../../../src/advice/mitigations/simulate.js';
import { runToCompletion, type RunRequest, simulateRequest } from '../../../src/engine/simulate/explore/work.js';
import { readPair } from '../../properties/generate.js';
import { long } from '../../long.js';

const test = suite('run cache');

/** Two of three masters stop for an unknown time. The unknowns of the second stop depend on the first. */
const pair = readPair(
  {
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterInventory',
    metadata: { name: 'c' },
    spec: {
      kubernetesVersion: 'v1.18.6',
      nodes: [
        ...['cp-1', 'cp-2', 'cp-3'].map((name) => ({ name, roles: ['control-plane'], kubeletVersion: 'v1.18.6' })),
        { name: 'worker', count: 6, kubeletVersion: 'v1.18.6', kubeProxyVersion: 'v1.18.6' },
      ],
      etcd: { topology: 'stacked' },
      loadBalancers: [{ name: 'vip', vendor: 'f5-bigip', fronts: 'kube-apiserver', members: ['cp-1', 'cp-2', 'cp-3'] }],
    },
  },
  {
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ChangePlan',
    metadata: { name: 'p' },
    spec: {
      inventory: 'inventory.json',
      steps: [
        { id: 'one', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '3m' },
        { id: 'two', action: 'reboot', node: 'cp-2', mode: 'abrupt', duration: '3m' },
      ],
    },
  },
);

long(test)('cached runs give the same result as simulating each scenario', () => {
  const work = simulationWork(pair.inventory, pair.plan);
  let step = work.next();
  while (!step.done) step = work.next(step.value.map(simulateRequest));
  assert.equal(JSON.stringify(runToCompletion(simulationWork(pair.inventory, pair.plan))), JSON.stringify(step.value));
});

test('only scenarios with the same choices share a run', () => {
  const recall = createRunCache();
  let simulations = 0;
  const run = (picks: Scenario['picks'], watch?: true) => {
    const job: RunRequest = { ...pair, scenario: { picks, bias: 'likely' }, ...(watch && { watch }) };
    const known = recall.get(job);
    if (known) return known;
    simulations++;
    return recall.set(job, simulateRequest(job));
  };
  const first = run(new Map());
  const same = run(new Map([['nobody asks this', 1]]));
  assert.is(simulations, 1);
  assert.is(same.intervals, first.intervals);
  assert.ok(same.scenario.picks.has('nobody asks this'));
  const question = first.asked.find(({ options }) => options.length > 1)!;
  const other = run(new Map([[question.key, question.likely === 0 ? 1 : 0]]));
  assert.is(simulations, 2);
  assert.is.not(other.taken.get(question.key), first.taken.get(question.key));
  assert.ok(run(new Map(), true).spare);
  assert.is(simulations, 3);
});

test.run();
