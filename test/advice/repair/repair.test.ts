/** Writing a proposed mitigation into the files gives the result that was simulated. Also covers typed what-if changes. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { RepairInput } from '../../../src/advice/repair/effect.js';
import { repair, withAssumedValues } from '../../../src/advice/repair/repair.js';
import { completions, parseWhatIf } from '../../../src/advice/repair/parse-what-if.js';
import type { WhatIf } from '../../../src/advice/repair/what-if.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { proposalsFor } from '../../../src/advice/catalogue/registry.js';
import { LIKELY_SCENARIO } from '../../../src/engine/simulate/engine/choices.js';
import { simulateRun } from '../../../src/engine/simulate/engine/run.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { INVENTORY, PLAN } from '../../engine/simulate/story.js';
import { long } from '../../long.js';

const test = suite('repair');

/** An inventory and a plan, taken apart, with what is proposed for them. */
function materialOf(inventory = INVENTORY, plan = PLAN): RepairInput & { readonly changes: readonly string[] } {
  const parsed = [parseInput({ file: 'inventory.yaml', text: inventory }), parseInput({ file: 'plan.yaml', text: plan })];
  const { pairs } = read(parsed);
  const pair = pairs[0]!;
  const { impacts, steps } = simulate(pair.inventory, pair.plan);
  const wanted = proposalsFor({ ...pair, impacts, steps });
  return {
    pairs,
    plan: pair.plan,
    inventory: pair.inventory,
    documents: new Map(parsed.map(({ file, source, syntax }) => [file, { source, syntax: syntax as 'yaml' }])),
    proposed: (change) => wanted.find((one) => one.change === change),
    changes: wanted.map(({ change }) => change),
  };
}

/** The files after some tries, read as they would be. */
function after(material: RepairInput, tries: readonly WhatIf[]) {
  const { changes, failures, trial, steps, unsaved } = repair(tries, material);
  assert.equal(failures, []);
  for (const { file } of trial.changes) assert.is(file, 'plan.yaml');
  if (unsaved.length === 0) assert.equal([trial.changes, trial.assumed], [changes, {}]);
  const texts = [...material.documents].map(([file, { source }]) => ({
    file,
    text: trial.changes.find((one) => one.file === file)?.after ?? source.text,
  }));
  const result = read(texts.map(parseInput), { assume: (inventory) => withAssumedValues(inventory, trial) });
  assert.not.ok(result.invalid, JSON.stringify(result.findings.map(({ message }) => message)));
  return { ...result.pairs[0]!, changes, steps, unsaved };
}

const material = materialOf();

test('the example has more than ten proposed mitigations', () => {
  assert.ok(material.changes.length > 10);
});

/** Simulating the edited files gives the result that was simulated for the mitigation. */
function assertEditMatchesSimulation(own: typeof material, change: string): void {
  const wanted = own.proposed(change)!;
  const { plan, inventory, changes, steps, unsaved } = after(own, [{ kind: 'proposed', change }]);
  assert.is(changes.length + unsaved.length, 1, 'it is either saved or reported');
  if (wanted.inventory === own.inventory) assert.equal(unsaved, []);
  else assert.is(steps.length, changes.length);
  const [expected, played] = [simulateRun(wanted.inventory, wanted.plan, LIKELY_SCENARIO), simulateRun(inventory, plan, LIKELY_SCENARIO)];
  const summarize = (run: typeof played) => ({
    steps: run.steps.filter(({ id }) => !steps.includes(id)).map(({ id, from, to }) => ({ id, from, to })),
    intervals: run.intervals.map(({ kind, from, to }) => ({ kind, from, to })),
  });
  assert.equal(summarize(played), summarize(expected), change);
}

for (const change of material.changes)
  test(`the edited files reproduce the simulated mitigation: ${change}`, () => assertEditMatchesSimulation(material, change));

for (const name of readdirSync('examples').filter((one) => one !== 'master-reboot' && existsSync(`examples/${one}/inventory.yaml`))) {
  test(`the edited files reproduce every simulated mitigation for ${name}`, () => {
    const text = (file: string) => readFileSync(`examples/${name}/${file}.yaml`, 'utf8');
    const own = materialOf(text('inventory'), text('plan'));
    for (const change of own.changes) assertEditMatchesSimulation(own, change);
  });
}

long(test)('the edited files reproduce the simulated mitigations for control-plane reboots in a loop or in batches', () => {
  const head = PLAN.slice(0, PLAN.indexOf('  steps:'));
  const reboot = 'id: reboot, action: reboot, mode: abrupt, duration: 3m';
  const move = '{ id: move, action: evict, node: master-1, pods: coredns, duration: 20s }';
  for (const roll of [
    `{ id: masters, each: { role: control-plane, batch: 1 }, steps: [{ ${reboot} }] }`,
    `{ ${reboot}, nodes: { role: control-plane }, batch: 1 }`,
  ]) {
    const own = materialOf(INVENTORY, `${head}  steps:\n    - ${roll}\n    - ${move}\n`);
    for (const words of ['restart kube-proxy', "delete the member's connections", 'stop kube-apiserver'])
      assert.ok(
        own.changes.some((change) => change.startsWith(words)),
        words,
      );
    for (const change of own.changes) assertEditMatchesSimulation(own, change);
  }
});

test('the edited files reproduce the simulated mitigations when all nodes are drained before any reboot', () => {
  const nodes = 'nodes: { role: worker }, batch: 1';
  const own = materialOf(
    `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: small }
spec:
  kubernetesVersion: v1.30.4
  nodes: [{ name: w-1, roles: [worker] }, { name: w-2, roles: [worker] }, { name: w-3, roles: [worker] }]
  workloads: [{ name: web, namespace: shop, kind: Deployment, replicas: 2, pods: [{ name: a, node: w-1 }, { name: b, node: w-2 }], budget: { minAvailable: 1 } }]
`,
    `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  inventory: inventory.yaml
  steps:
    - { id: empty, action: drain, ${nodes}, flags: { ignoreDaemonsets: true }, duration: 1m }
    - { id: boot, action: reboot, ${nodes}, mode: graceful, duration: 4m, gate: node-ready }
    - { id: rest, action: wait, duration: 1m }
`,
  );
  assert.ok(own.changes.includes('run empty and boot node by node, and wait for each node to recover'), own.changes.join('\n'));
  for (const change of own.changes) assertEditMatchesSimulation(own, change);
});

test('the edited files reproduce a mitigation that covers several workloads, some with the same name', () => {
  const workload = (name: string, namespace: string, n: number) =>
    `    - { name: ${name}, namespace: ${namespace}, kind: Deployment, replicas: 1, scalable: true, labels: { app: ${name} }, pods: [{ name: ${name}-${n}, node: worker-1, ip: 10.244.1.${n} }] }`;
  const service = (name: string, namespace: string) =>
    `    - { name: ${name}, namespace: ${namespace}, protocol: TCP, selector: { app: ${name} } }`;
  const inventory = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: small }
spec:
  kubernetesVersion: v1.30.4
  nodes:
    - { name: cp-1, roles: [control-plane] }
    - { name: worker, count: 4 }
  workloads:
${[workload('web', 'one', 1), workload('web', 'two', 2), workload('api', 'two', 3)].join('\n')}
  services:
${[service('web', 'one'), service('web', 'two'), service('api', 'two')].join('\n')}
`;
  const plan = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: plan }
spec:
  inventory: inventory.yaml
  steps:
    - { id: drain, action: drain, node: worker-1, flags: { ignoreDaemonsets: true } }
`;
  const own = materialOf(inventory, plan);
  assert.ok(own.changes.includes('add a second replica to one/web, two/web and two/api before drain'), own.changes.join('\n'));
  assert.ok(own.changes.some((change) => change.startsWith('configure at least two replicas')));
  for (const change of own.changes) assertEditMatchesSimulation(own, change);
});

long(test)('rewrites each and parallel steps to process one node at a time', () => {
  const inventory = `
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: small }
spec:
  kubernetesVersion: v1.30.9
  nodes: [{ name: cp, roles: [control-plane] }, { name: worker, count: 6, labels: { pool: w } }]
  workloads:
    - { name: web, namespace: shop, kind: Deployment, replicas: 2, labels: { app: web }, pods: [{ name: a, node: worker-1, ip: 10.0.0.1 }, { name: b, node: worker-2, ip: 10.0.0.2 }] }
  services: [{ name: web, namespace: shop, protocol: TCP, selector: { app: web } }]
`;
  const planOf = (step: string) => `
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: roll }
spec:
  inventory: inventory.yaml
  steps:
${step}`;
  const one = (node: string) => `{ id: d-${node}, action: drain, node: ${node}, flags: { ignoreDaemonsets: true } }`;
  const plans = [
    `    - id: roll
      each: { labels: { pool: w }, batch: 3 }
      steps:
        - { id: drain, action: drain, flags: { ignoreDaemonsets: true } }
        - { id: open, action: uncordon }
`,
    `    - id: both
      parallel:
        - ${one('worker-1')}   # the first
        - ${one('worker-2')}
`,
  ];
  for (const plan of plans) {
    const own = materialOf(inventory, planOf(plan));
    const [change] = own.changes.filter((text) => text.startsWith('process one node at a time'));
    assertEditMatchesSimulation(own, change!);
  }
});

long(test)('replaces a step, and inserts steps around one branch of a parallel step', () => {
  const dns = `  dns: { provider: coredns, pods: [{ name: a, node: worker-1, ip: 10.0.0.1 }, { name: b, node: worker-2, ip: 10.0.0.2 }] }`;
  const reboot = (node: string) => `{ id: r-${node}, action: reboot, node: ${node}, mode: graceful, duration: 3m }`;
  const own = materialOf(
    `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  kubernetesVersion: v1.30.9
  nodes: [{ name: cp, roles: [control-plane] }, { name: worker, count: 6 }]
${dns}
`,
    `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec:
  steps:
    - { id: kill, action: delete, pods: coredns }
    - id: both
      parallel:
        - ${reboot('worker-1')}   # has a DNS pod
        - ${reboot('worker-5')}
`,
  );
  const wanted = own.changes.filter((text) =>
    /^(use kubectl rollout restart instead of kill|drain the nodes before r-worker-1)/.test(text),
  );
  assert.is(wanted.length, 2, own.changes.join('; '));
  for (const change of wanted) assertEditMatchesSimulation(own, change);
});

test('an edit keeps comments and all unrelated text', () => {
  const { changes } = after(material, [{ kind: 'proposed', change: 'set Action On Service Down to Reject on apiserver-vip' }]);
  assert.is(changes.length, 1);
  assert.is(changes[0]!.after.replace(/ {4}- id: set-serviceDownAction\n(?: {6}.*\n)+/, ''), PLAN);
});

const typed = (text: string): WhatIf => {
  const one = parseWhatIf(text);
  if ('trouble' in one) throw new Error(one.trouble);
  return one;
};

test('applies several typed and proposed changes together', () => {
  const { plan, inventory } = after(material, [
    typed('set loadBalancers/apiserver-vip/serviceDownAction reset'),
    typed('set steps/reboot-master-1/duration 10m'),
    typed('wait 5m after reboot-master-3'),
    typed('restart kube-proxy after reboot-master-3'),
    typed('move evict-dns-master-2 before reboot-master-1'),
  ]);
  assert.is(inventory.loadBalancers[0]!.serviceDownAction, 'none');
  assert.equal(
    plan.steps.map(({ id }) => id),
    [
      'set-serviceDownAction',
      'reboot-master-3',
      'wait-after-reboot-master-3',
      'restart-kube-proxy-after-reboot-master-3',
      'evict-dns-master-1',
      'evict-dns-master-2',
      'reboot-master-1',
      'reboot-master-2',
    ],
  );
  assert.is(
    plan.steps.find(({ id }) => id === 'reboot-master-1')?.kind === 'action' &&
      plan.steps.find(({ id }) => id === 'reboot-master-1')?.at.pointer,
    '/0/spec/steps/6',
  );
});

test('the graceful API server stop is inserted as its own step, and the reboot step is unchanged', () => {
  const change = material.changes.find((one) => one.startsWith('stop kube-apiserver'))!;
  const { plan, inventory } = after(material, [{ kind: 'proposed', change }]);
  const at = plan.steps.findIndex(({ id }) => id === 'stop-apiserver-before-reboot-master-1');
  const [stop, reboot] = plan.steps.slice(at, at + 2);
  assert.ok(stop?.kind === 'action' && reboot?.kind === 'action');
  assert.is(stop.action, 'run');
  assert.match(stop.command!, /systemctl stop kubelet.*kube-apiserver/);
  assert.equal([stop.nodes?.names, stop.affects?.components, stop.mode], [['master-1'], ['kube-apiserver'], 'graceful']);
  assert.is(reboot.mode, 'abrupt');
  // That step causes the effect: without it, the watches are stale again.
  const hasStaleRouting = (steps: typeof plan.steps) =>
    simulateRun(inventory, { ...plan, steps }, LIKELY_SCENARIO).intervals.some(({ kind }) => kind === 'service-routing-stale');
  assert.equal([hasStaleRouting(plan.steps), hasStaleRouting(plan.steps.filter((_, i) => i !== at))], [false, true]);
});

test('a value that comes from a dump is changed by a configure step at the start of the plan', () => {
  const dumped = {
    ...material,
    documents: new Map(
      [...material.documents].map(([file, one]) => [file, file === 'inventory.yaml' ? { ...one, syntax: 'other' as const } : one]),
    ),
  };
  const { changes, failures } = repair([typed('set loadBalancers/apiserver-vip/serviceDownAction reset')], dumped);
  assert.equal(failures, []);
  assert.equal(
    changes.map(({ file }) => file),
    ['plan.yaml'],
  );
  const [first] = read([
    parseInput({ file: 'inventory.yaml', text: INVENTORY }),
    parseInput({ file: 'plan.yaml', text: changes[0]!.after }),
  ]).pairs[0]!.plan.steps;
  assert.equal(first?.kind === 'action' && first.set, { 'loadBalancers/apiserver-vip/serviceDownAction': 'reset' });
});

test('an invalid change is rejected with a suggestion, and the other changes are still applied', () => {
  const tries = [
    'set loadBalancers/apiserver-vp/mode x',
    'set steps/reboot-master-9/wait 1m',
    'wait 1m after reboot-master-4',
    'lose master-7 at reboot-master-1',
    'lose master-2 at reboot-master-1',
    'set steps/reboot-master-1/wait 1m',
  ];
  const { failures, trial, changes } = repair(tries.map(typed), material);
  assert.is(failures.length, 4);
  assert.match(failures[0]!.why, /apiserver-vip/);
  for (const { why } of failures.slice(1)) assert.match(why, /did you mean/);
  assert.equal(
    trial.lost.map(({ host }) => host),
    ['master-2'],
  );
  assert.is(changes.length, 1);
});

test('refuses to add step fields to a step that is written as a command', () => {
  const head = 'apiVersion: premortem.dev/v1alpha1\nmetadata: { name: a }\n';
  const inventory = `${head}kind: ClusterInventory
spec:
  nodes: [{ name: cp, roles: [control-plane] }, { name: w, count: 3 }]
  workloads: [{ name: db, namespace: shop, kind: StatefulSet, replicas: 1, budget: { maxUnavailable: 0 }, pods: [{ name: db-0, node: w-1 }] }]
`;
  const tried = (step: string, change = 'set --timeout=10m on away') => {
    const own = materialOf(inventory, `${head}kind: ChangePlan\nspec:\n  steps:\n    - ${step}\n`);
    assert.ok(own.changes.includes(change), own.changes.join());
    return repair([{ kind: 'proposed', change }], own).failures.map(({ why }) => why);
  };
  assert.equal(tried('{ id: away, action: drain, node: w-1, flags: { ignoreDaemonsets: true } }'), []);
  assert.match(tried('{ id: away, action: run, command: kubectl drain w-1 --ignore-daemonsets }')[0]!, /away is written as a command/);
  assert.match(
    tried('{ id: away, action: run, command: kubectl drain w-1 --ignore-daemonsets && ssh w-1 reboot }', 'set --timeout=10m on away/1')[0]!,
    /away\/1 is written as a command/,
  );
});

test('of two changes to the same line, the first is applied and the second is rejected', () => {
  const { failures, changes } = repair(
    [typed('set steps/reboot-master-1/duration 1m'), typed('set steps/reboot-master-1/duration 2m')],
    material,
  );
  assert.match(failures[0]!.why, /same lines/);
  assert.match(changes[0]!.after, /duration: 1m/);
});

const RESET = typed('set loadBalancers/apiserver-vip/serviceDownAction reset');

long(test)('a change to the cluster precedes other new steps, and is made only once', () => {
  const { plan, changes } = after(material, [typed('move reboot-master-2 before reboot-master-3'), RESET]);
  assert.equal(
    plan.steps.slice(0, 2).map(({ id }) => id),
    ['set-serviceDownAction', 'reboot-master-2'],
  );
  assert.match(repair([RESET], materialOf(INVENTORY, changes[0].after)).failures[0].why, 'already contain');
  assert.match(repair([RESET, { ...RESET, value: 'drop' }], material).failures[0].why, 'sets the same value');
});

test('a change that no step can make is assumed, and never saved', () => {
  const haproxy = { ...material.inventory, loadBalancers: [{ ...material.inventory.loadBalancers[0], vendor: 'haproxy' }] };
  for (const [one, own, why] of [
    [typed('set nodes/worker/kubeProxyVersion v1.20.15'), {}, 'cannot change'],
    [typed('set dns/pods/coredns-a/node worker-1'), {}, 'cannot change'],
    [typed('set nodes/worker/zone a'), {}, 'cannot change'],
    [typed('set loadBalancers/apiserver-vip/tcp/keepAlivesRefreshIdle false'), {}, 'cannot change'],
    [typed('set loadBalancers/apiserver-vip/onMarkedDown shutdown-sessions'), { inventory: haproxy }, 'keep the old settings'],
    [{ kind: 'proposed', change: material.changes.find((text) => text.startsWith('first upgrade')) }, {}, 'of its own'],
    [RESET, { pairs: [...material.pairs, ...material.pairs] }, 'other clusters'],
    [RESET, { plan: { ...material.plan, kind: 'Drill' } }, 'drill'],
  ]) {
    const { changes, unsaved, trial } = repair([one], { ...material, ...own });
    assert.equal(changes, []);
    assert.match(unsaved[0].why, why);
    assert.not.equal(trial.assumed, {});
  }
});

test('a typed value must fit the schema and name what exists', () => {
  for (const text of ['set nodes 3', 'set nodes/worker/bogus 1', 'set dns/pods/coredns-a/node wroker-1'])
    assert.is(repair([typed(text)], material).failures.length, 1, text);
});

test('rejects malformed what-if commands', () => {
  for (const text of [
    '',
    'st a b',
    'set x',
    'wait 5x after a',
    'wait 5m',
    'gate node-redy after a',
    'move a',
    'lose a',
    'restart after b',
    'move a b after c',
  ])
    assert.ok('trouble' in parseWhatIf(text), text);
  assert.match(JSON.stringify(parseWhatIf('gate node-redy after a')), /node-ready/);
});

test('Tab completes verbs, positions, paths and step names', () => {
  const names = { steps: ['reboot-a', 'reboot-b'], hosts: ['a'], paths: ['loadBalancers/x/mode'] };
  assert.equal(completions('re', names), ['restart']);
  assert.equal(completions('set load', names), ['loadBalancers/x/mode']);
  assert.equal(completions('wait 5m ', names), ['after', 'before']);
  assert.equal(completions('wait 5m after reboot-', names), ['reboot-a', 'reboot-b']);
  assert.equal(completions('lose a at ', names), ['reboot-a', 'reboot-b']);
});

test.run();
