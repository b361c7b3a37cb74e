/** Outcomes between the ends of a duration range. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { describeScope } from '../../../src/report/sections/scope.js';
import { aggregateImpacts } from '../../../src/engine/simulate/results/aggregate.js';
import { explore } from '../../../src/engine/simulate/explore/explore.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { bisectTimeRanges } from '../../../src/engine/simulate/explore/bisect.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { readPair } from '../../properties/generate.js';

const test = suite('simulate/duration-ranges');

const masters = ['cp-1', 'cp-2', 'cp-3'];
const pairOf = (duration: unknown, version: string, serviceDownAction = 'none') =>
  readPair(
    {
      apiVersion: 'premortem.dev/v1alpha1',
      kind: 'ClusterInventory',
      metadata: { name: 'c' },
      spec: {
        kubernetesVersion: version,
        nodes: [
          ...masters.map((name) => ({ name, roles: ['control-plane'], kubeletVersion: version, kubeProxyVersion: version })),
          { name: 'worker', count: 6, kubeletVersion: version, kubeProxyVersion: version },
        ],
        loadBalancers: [
          {
            name: 'vip',
            vendor: 'f5-bigip',
            fronts: 'kube-apiserver',
            members: masters,
            serviceDownAction,
            monitor: { type: 'tcp', interval: '5s', timeout: '16s' },
            tcp: { keepAliveInterval: '1800s' },
          },
        ],
      },
    },
    {
      apiVersion: 'premortem.dev/v1alpha1',
      kind: 'ChangePlan',
      metadata: { name: 'p' },
      spec: {
        inventory: 'inventory.json',
        steps: [
          { id: 'one', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration, ...(serviceDownAction === 'none' && { downtime: '10s' }) },
        ],
      },
    },
  );

test('if the outcome changes within a range, both sides of the threshold are simulated', () => {
  // Pods are evicted after the grace period and their toleration, about 350 s, which is between the likely and the longest duration.
  const { inventory, plan } = pairOf({ least: '1m', likely: '2m', most: '20m' }, 'v1.18.6');
  const base = runToCompletion(explore(inventory, plan, 256));
  const found = runToCompletion(bisectTimeRanges(base, inventory, plan, 256));
  const range = [...found.uncertainties.values()].find(({ key }) => key === 'duration one')!;
  assert.equal(range.values!.slice(0, 3), [60_000, 120_000, 1_200_000]);
  const evicted = (ms: number) =>
    found.runs
      .find((run) => run.taken.get(range.key) === range.values!.indexOf(ms))!
      .intervals.some(({ kind, key }) => kind === 'pod-eviction' && key === 'cp-1');
  const beside = range.values!.slice(3).sort((a, b) => a - b);
  const turn = beside.findIndex((ms, index) => index > 0 && !evicted(beside[index - 1]!) && evicted(ms));
  assert.ok(turn > 0, `the turn is among ${beside.join(', ')}`);
  assert.ok(beside[turn]! - beside[turn - 1]! <= 1000);
  assert.ok(beside[turn]! > 300_000 && beside[turn]! < 400_000);
  assert.is(found.turned, true);
  assert.is(found.likely, base.likely);
});

test('the worst case may be inside a range: a health check that fails just before the balancer resets', () => {
  const { inventory, plan } = pairOf('3m', 'v1.20.15', 'reset');
  const ends = runToCompletion(explore(inventory, plan, 256));
  const longest = (found: typeof ends) => Math.max(...aggregateImpacts(found, 9).map(({ worst }) => worst.to! - worst.from));
  const between = runToCompletion(bisectTimeRanges(ends, inventory, plan, 256));
  assert.ok(longest(between) > longest(ends), `${longest(between)} after ${longest(ends)}`);
});

test('the scope says how duration ranges were explored, unless the plan has none', () => {
  const words = (duration: unknown, limit?: number) => {
    const { inventory, plan } = pairOf(duration, 'v1.18.6');
    return describeScope(simulate(inventory, plan, { runs: limit }).scope);
  };
  assert.match(
    words({ least: '1m', likely: '2m', most: '20m' }),
    'every combination of them; 1 duration range at minimum, likely and maximum, and where the outcome changes',
  );
  assert.match(words({ least: '1m', likely: '2m', most: '20m' }, 5), '1 duration range at minimum, likely and maximum only');
  assert.match(words('3m'), 'all scenarios simulated');
  // With only two scenarios, no range is simulated at both ends.
  assert.not.match(words({ least: '1m', likely: '2m', most: '20m' }, 2), 'duration range');
});

test.run();
