import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Run } from '../../../src/engine/simulate/engine/run.js';
import { explore, type Exploration } from '../../../src/engine/simulate/explore/explore.js';
import { seededShuffler } from '../../../src/engine/simulate/explore/shuffle.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { readPair } from '../../properties/generate.js';
import { long } from '../../long.js';

const test = suite('sampling seed');

/** Three reboots of unknown duration behind an unknown load balancer, which gives more than eighty combinations. */
const { inventory, plan } = readPair(
  {
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterInventory',
    metadata: { name: 'c' },
    spec: {
      kubernetesVersion: 'v1.18.6',
      nodes: [
        ...['cp-1', 'cp-2', 'cp-3'].map((name) => ({
          name,
          roles: ['control-plane'],
          kubeletVersion: 'v1.18.6',
          kubeProxyVersion: 'v1.18.6',
        })),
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
      steps: ['cp-1', 'cp-2', 'cp-3'].map((node) => ({ id: `reboot-${node}`, action: 'reboot', node })),
    },
  },
);

const explored = (limit: number, seed?: number): Exploration => runToCompletion(explore(inventory, plan, limit, { seed }));
const choicesOf = ({ runs }: Exploration) => runs.map((run: Run) => JSON.stringify([...run.taken].sort(([a], [b]) => (a < b ? -1 : 1))));

long(test)('a seed reproducibly selects other scenarios, and keeps the fixed ones', () => {
  const [fixed, one, again, other] = [explored(80), explored(80, 1), explored(80, 1), explored(80, 2)];
  assert.equal(choicesOf(one), choicesOf(again));
  assert.is.not(JSON.stringify(choicesOf(one)), JSON.stringify(choicesOf(fixed)));
  assert.is.not(JSON.stringify(choicesOf(one)), JSON.stringify(choicesOf(other)));
  assert.equal(choicesOf(one).slice(0, 3), choicesOf(fixed).slice(0, 3));
  assert.is(one.runs.length, 80);
  assert.is(one.seed, 1);
  assert.is(fixed.seed, undefined);
});

test('a seed that selected scenarios is reported in the scope, and gives the same bytes', () => {
  const one = simulate(inventory, plan, { runs: 80, seed: 7 });
  assert.is(one.scope.seed, 7);
  assert.match(one.scope.bound!, /^\d+ runs over .*, chosen with seed 7$/);
  assert.is(JSON.stringify(simulate(inventory, plan, { runs: 80, seed: 7 })), JSON.stringify(one));
});

test('a seeded shuffle returns a permutation of its list', () => {
  const list = Array.from({ length: 50 }, (_, index) => index);
  const mixed = seededShuffler(3)(list);
  assert.is.not(mixed.join(), list.join());
  assert.equal(
    mixed.sort((a, b) => a - b),
    list,
  );
});

test.run();
