/** What is simulated and read in part gives the same answers as the whole. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { withObjectEdits } from '../../src/advice/catalogue/patches/objects.js';
import { outcomeOfDrain, summarizeDrain } from '../../src/maintenance/drains.js';
import { DRAIN_STEP, loadPlan, planText } from '../../src/maintenance/plans.js';
import { underPolicy, whatIf } from '../../src/maintenance/what-if.js';
import { amountsOf } from '../../src/kubernetes/quantity.js';
import { assessorOf } from '../../src/maintenance/assessor.js';
import { type Cluster, clusterIn } from '../../src/maintenance/cluster.js';
import { editedCluster } from '../../src/maintenance/drainable/edited-cluster.js';
import { loadConfiguration } from '../../src/project/config/settings.js';
import { patchesFor } from '../../src/project/review/staged-cluster.js';
import { parseInput } from '../../src/input/read/parse.js';
import { simulateRun } from '../../src/engine/simulate/engine/run.js';
import { runToCompletion } from '../../src/engine/simulate/explore/work.js';
import { buildPopulation, wholePopulation } from '../../src/engine/simulate/nodes/build-population.js';
import { simulateWithPods } from '../../src/engine/simulate/pods/step-pods.js';
import { snapshotOf, WORKERS } from '../engine/decision/cluster.js';
import { type Item, workload } from '../maintenance/gate/cluster.js';
import { catalogueRules } from '../engine/judge/rules.js';
import { randomOf } from '../lab/differential/generate.js';
import { PROBE, server, SLEEP } from '../advice/patches/cluster.js';
import { propertyTests } from '../property.js';

const test = suite('slices');
const property = propertyTests(test);

const APPS = ['shop/a', 'shop/b', 'shop/c', 'shop/d', 'bank/e', 'bank/f', 'bank/g'];
const HOST = 'kubernetes.io/hostname';

/** Full nodes, and workloads that are tied to each other by affinity, spread, ports, priorities, budgets, Services, a webhook and needs. */
function generate(seed: number): Cluster {
  const { pick, chance } = randomOf(seed);
  const selecting = () => ({ topologyKey: HOST, labelSelector: { matchLabels: pick([{ tier: 'x' }, { app: pick(APPS).slice(5) }]) } });
  const term = () => ({ requiredDuringSchedulingIgnoredDuringExecution: [selecting()] });
  const apps = APPS.map((id) =>
    server(id, pick([[1], [2], [3], [4], [1, 2], [3, 4], [3, 3], [1, 3, 4]]), {
      kind: pick(['Deployment', 'Deployment', 'Deployment', 'StatefulSet']),
      labels: { tier: pick(['x', 'y', 'z']) },
      annotations: chance(0.2) ? { 'premortem.dev/depends-on': pick(APPS.filter((other) => other !== id)) } : {},
      container: {
        ...PROBE,
        ...(chance(0.5) && SLEEP),
        resources: { requests: { cpu: pick(['100m', '500m', '1']) } },
        ...(chance(0.12) && { ports: [{ name: 'web', containerPort: 8080, hostPort: 8080 }] }),
      },
      spec: {
        priority: pick([0, 0, 1000]),
        affinity: { ...(chance(0.12) && { podAntiAffinity: term() }), ...(chance(0.08) && { podAffinity: term() }) },
        topologySpreadConstraints: chance(0.12) ? [{ ...selecting(), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }] : [],
      },
      ...(chance(0.3) && { budget: pick([{ minAvailable: 1 }, { maxUnavailable: 1 }]) }),
    }),
  );
  const metadata = { name: 'shared', namespace: 'shop' };
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }];
  const webhook = { name: 'policy.example.org', failurePolicy: 'Fail', clientConfig: { service: { namespace: 'bank', name: 'g' } }, rules };
  const shared: Item[] = [
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: { tier: 'x' }, ports: [{ name: 'http', port: 80 }] } },
    { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { minAvailable: 2, selector: { matchLabels: { tier: 'y' } } } },
    {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'policy' },
      webhooks: [webhook],
    },
  ].filter(() => chance(0.3));
  // The whole population has every workload of a node with a DNS pod.
  const dns = workload(
    'Deployment',
    'kube-system/coredns',
    WORKERS.slice(pick([0, 2])),
    { 'k8s-app': 'kube-dns' },
    'coredns/coredns:1.12.1',
  );
  const snapshot = JSON.parse(snapshotOf([...apps, shared, dns]));
  for (const { kind, status } of snapshot.items)
    if (kind === 'Node') status.allocatable = { ...status.allocatable, cpu: pick(['2', '3', '8']) };
  const inputs = { parsed: [parseInput({ file: 'cluster.json', text: JSON.stringify(snapshot) })], problems: [], asked: new Set() };
  const ruleset = { rules: catalogueRules, problems: [], homes: new Map() };
  return clusterIn(
    { paths: [], options: { today: '2026-11-24' }, config: loadConfiguration(undefined), ruleset, inputs } as never,
    undefined,
  );
}

property('a drain has the same harms, pods and times with only the workloads that it reaches', ({ forSeeds }) => {
  forSeeds({ seed: 1, cases: 40, inCi: 10, minChecked: 30 }, (seed, checked) => {
    const { pick, chance } = randomOf(-seed);
    const cluster = assessorOf(generate(seed));
    const { inventory } = cluster;
    const nodes = [...new Set([pick(WORKERS), ...(chance(0.25) ? [pick(WORKERS)] : [])])];
    const surge = chance(0.3) ? [{ id: 'surge', action: 'surge', pods: [pick(APPS)], nodes }] : [];
    const { plan } = loadPlan(inventory, planText('drain', [...surge, { id: 'drain', ...DRAIN_STEP, nodes }]));
    const [slice, whole] = [buildPopulation(inventory, plan), wholePopulation(inventory, plan)];
    const ask = () => whatIf(cluster, plan, { scenarios: 'all', pods: true });
    const work = ask();
    let step = work.next();
    while (!step.done) step = work.next(step.value.map(({ scenario }) => simulateRun(inventory, plan, scenario, whole)));
    const [sliced, expected] = [runToCompletion(ask()), step.value].map((answer) => [
      underPolicy(cluster, answer).decide(),
      answer.timeline.duration,
    ]);
    assert.equal(sliced, expected);
    assert.equal(simulateWithPods(inventory, plan, slice).pods, simulateWithPods(inventory, plan, whole).pods);
    const movable = ({ workloads }: typeof whole) => workloads.filter(({ kind }) => kind !== 'DaemonSet').length;
    if (movable(slice) < movable(whole)) checked();
  });
});

property('a patched cluster has the same drains if only the patched namespace is read again', ({ forSeeds }) => {
  forSeeds({ seed: 1, cases: 12, inCi: 3, minChecked: 4 }, (seed, checked) => {
    const cluster = generate(seed);
    const work = patchesFor(cluster, APPS.slice(0, 4));
    let step = work.next();
    while (!step.done) step = work.next();
    if (step.value.changes.length === 0) return;
    const [{ context }, edits] = [cluster, step.value.edits()];
    const whole = clusterIn(
      { ...context, inputs: { ...context.inputs, parsed: withObjectEdits(context.inputs.parsed, edits) } },
      undefined,
    );
    const drainsOf = (one: Cluster) =>
      one.inventory.nodes.map(({ name, requested }) => [
        amountsOf(requested!),
        summarizeDrain(one.inventory, [name], outcomeOfDrain(assessorOf(one), [name], false)),
      ]);
    assert.equal(drainsOf(editedCluster(cluster, edits, new Set(['shop']))), drainsOf(whole));
    checked();
  });
});

test.run();
