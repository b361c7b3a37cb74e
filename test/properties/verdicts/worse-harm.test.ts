/** Making a harm longer, wider or permanent never improves the verdict or the exit status. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { RESULTS } from '../../../src/model/decision.js';
import { VERDICT_CODES } from '../../../src/model/verdict.js';
import { DATA, drainCommand, json } from '../../engine/decision/cluster.js';
import { propertyTests } from '../../property.js';
import { actionsOf, balancerText, dumpText, itemsOf, planText } from './spellings.js';
import { choicesOf, randomCluster, randomRounds, SERVERS } from './world.js';

const test = suite('properties: a worse harm never passes more easily');
const property = propertyTests(test);

const filesOf = (cluster) => ({ 'dump.json': dumpText(itemsOf(cluster)), 'balancer.yaml': balancerText(cluster) });

/** A lower rank is worse. */
function ask(files, ...args) {
  const { status, verdict, nodes } = json(files, ...args);
  assert.is.not(status, 2, JSON.stringify(verdict));
  return { status, verdict, rank: verdict ? VERDICT_CODES.indexOf(verdict.code) : RESULTS.indexOf(nodes[0].result) };
}

function assertNoBetter([mild, worse], input) {
  assert.ok(worse.rank <= mild.rank && worse.status >= mild.status, JSON.stringify({ mild, worse, input }));
}

/** Each takes a reboot, and returns a plan and a worse one. */
const PLANS = {
  'a longer stop': (reboot, { pick }) => [[reboot], [{ ...reboot, duration: pick(['7m', '15m', '2h']) }]],
  'a stop of more nodes': (reboot, { pick }, { workers }) => {
    const other = pick([...SERVERS, ...workers].filter((name) => !reboot.nodes.includes(name)));
    return [[reboot], [{ ...reboot, nodes: [...reboot.nodes, other] }]];
  },
  'a permanent stop': (reboot) => [[reboot], [{ action: 'shutdown', nodes: reboot.nodes, mode: reboot.mode }]],
  'further steps': (_, choices, cluster) => {
    const [first, further] = [0, 1].map(() => actionsOf(randomRounds(choices, cluster).slice(0, 1)));
    return [first, [...first, ...further]];
  },
};

for (const [title, worsen] of Object.entries(PLANS))
  property(title, ({ forSeeds }) =>
    forSeeds({ seed: 8300, cases: 5, inCi: 1 }, (seed, checked) => {
      const choices = choicesOf(seed);
      const { pick } = choices;
      const cluster = randomCluster(choices);
      const [{ nodes }] = randomRounds(choices, cluster);
      const reboot = { action: 'reboot', nodes, duration: pick(['1m', '3m', '6m']), mode: pick([undefined, 'abrupt', 'graceful']) };
      const plans = worsen(reboot, choices, cluster);
      const options = pick([[], ['--fail-on-doubt']]);
      const answers = plans.map((steps) =>
        ask({ ...filesOf(cluster), 'plan.yaml': planText(steps) }, 'lint', '--no-mitigations', ...options),
      );
      assertNoBetter(answers, { cluster, plans });
      checked();
    }),
  );

const container = (fields) => ({ containers: [{ name: 'main', image: 'app:1', readinessProbe: { exec: {} }, ...fields }] });

/** Each takes a workload whose pods are all on worker-1, and returns workloads that a drain of that node harms more. */
const WORKLOADS = {
  'a slower start': (victim, { pick }) => [
    { ...victim, spec: container({ readinessProbe: { exec: {}, initialDelaySeconds: pick([60, 600]) } }) },
  ],
  'no other node': (victim) => [{ ...victim, spec: { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } } }],
  'more workloads': (victim, { below }) => [
    victim,
    ...Array.from({ length: 1 + below(5) }, (_, index) => ({ name: `other${index}`, nodes: ['worker-1'] })),
  ],
  'lost data as well': (victim) => [{ ...victim, spec: DATA }],
  'an erased database instead': (victim, { pick }) => {
    const image = pick(['postgres:16', 'mysql:8', 'mongo:7', 'zookeeper:3.9']);
    const spec = pick([container({ image }), { ...DATA, containers: [{ ...DATA.containers[0], image }] }]);
    return [{ ...victim, nodes: ['worker-1'], spec }];
  },
  'a block as well': (victim, { pick }) => [
    victim,
    { name: 'blocker', nodes: ['worker-1'], service: false, ...pick([{ kind: 'Pod' }, { maxUnavailable: 0 }]) },
  ],
};

const COMMANDS = [
  ['lint', '--run', drainCommand('worker-1'), '--run', 'sleep 600', '--run', 'kubectl uncordon worker-1'],
  ['waves', 'worker-1', '--reboot'],
  ['drainable', 'worker-1'],
];

for (const [title, worsen] of Object.entries(WORKLOADS))
  property(title, ({ forSeeds }) =>
    forSeeds({ seed: 8400, cases: 3, inCi: 1 }, (seed, checked) => {
      const choices = choicesOf(seed);
      const cluster = { ...randomCluster(choices), version: 'v1.34.0' };
      const victim = {
        name: 'victim',
        kind: choices.pick(['Deployment', 'StatefulSet']),
        nodes: Array(1 + choices.below(2)).fill('worker-1'),
        ...(title === 'a block as well' && choices.pick([{}, { spec: DATA }])),
      };
      const others = choices.pick([[], cluster.apps]);
      const clusters = [[victim], worsen(victim, choices)].map((apps) => ({ ...cluster, apps: [...others, ...apps] }));
      for (const command of COMMANDS)
        assertNoBetter(
          clusters.map((one) => ask(filesOf(one), ...command)),
          { command, cluster: clusters[1] },
        );
      checked();
    }),
  );

test.run();
