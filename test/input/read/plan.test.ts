/** Reading plans: every action, nested steps, and errors in invalid steps. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { ACTIONS, type ActionStep, type EachStep, type ParallelStep, type Plan } from '../../../src/model/plan.js';
import { placeOf } from '../../../src/model/place.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { locationOf } from '../../../src/source/location.js';

const test = suite('read: plans');

const INVENTORY = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec:
  nodes:
    - { name: cp-a, roles: [control-plane] }
    - { name: cp-b, roles: [control-plane] }
    - { name: worker, count: 30, labels: { tier: edge } }
    - { name: off, unschedulable: true, ready: false }
  loadBalancers: [{ name: vip, vendor: haproxy, members: [cp-a, cp-b] }]
  workloads: [{ namespace: shop, kind: Deployment, name: web, replicas: 2 }]
`;

/** Reads steps (YAML, as a list below \`steps:\`) against the inventory. */
function plan(steps: string, { kind = 'ChangePlan', spec = '', more = '' } = {}) {
  const text = `apiVersion: premortem.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: p }\nspec:\n${spec}  steps:\n${steps.replace(/^(?=.)/gm, '    ')}`;
  const all = read([parseInput({ file: 'i.yaml', text: `${INVENTORY}${more}` }), parseInput({ file: 'p.yaml', text })]);
  const at = (place: { file: string; pointer: string; key?: true }) => {
    const { line, column } = locationOf(all.sources.get(place.file)!, all.sources.get(place.file)!.locate(place.pointer, place.key));
    return `${place.file}:${line}:${column}`;
  };
  return {
    plan: all.plans[0] as Plan,
    invalid: all.invalid,
    text,
    steps: (all.plans[0]?.steps ?? []) as readonly ActionStep[],
    found: all.findings.map(({ rule, severity, message }) => `${rule} ${severity}: ${message}`),
    places: all.findings.map(({ evidence }) => at(evidence[0].place)),
    blamed: all.findings.map(({ evidence }) => {
      const { start, end } = all.sources.get(evidence[0].place.file)!.locate(evidence[0].place.pointer, evidence[0].place.key);
      return all.sources.get(evidence[0].place.file)!.text.slice(start, end);
    }),
  };
}
const one = (step: string): ActionStep => {
  const { steps, found } = plan(`- ${step}\n`);
  assert.equal(found, [], step);
  return steps[0]!;
};

/** Every action with what its row of the table gives it, and the fields that must come through. */
const TABLE: Readonly<Record<string, readonly [step: string, fields: Readonly<Record<string, unknown>>]>> = {
  reboot: ['{ action: reboot, nodes: [cp-a, cp-b], batch: 1, mode: graceful, downtime: 90s }', { batch: 1, mode: 'graceful' }],
  shutdown: ['{ action: shutdown, node: cp-a, mode: abrupt }', { mode: 'abrupt', nodes: { names: ['cp-a'] } }],
  disconnect: ['{ action: disconnect, node: cp-a, duration: 1m }', { nodes: { names: ['cp-a'] } }],
  start: ['{ action: start, node: off }', { nodes: { names: ['off'] } }],
  replace: [
    '{ action: replace, node: cp-a, replacement: { node: cp-c, ip: 10.0.0.9 } }',
    { replacement: { node: 'cp-c', ip: '10.0.0.9' } },
  ],
  add: ['{ action: add, node: cp-c }', { nodes: { names: ['cp-c'] } }],
  remove: ['{ action: remove, nodes: { role: worker } }', { nodes: { names: [], role: 'worker' } }],
  cordon: ['{ action: cordon, role: worker }', { nodes: { names: [], role: 'worker' } }],
  uncordon: ['{ action: uncordon, node: off }', { nodes: { names: ['off'] } }],
  drain: [
    '{ action: drain, nodes: { labels: { tier: edge } }, flags: { ignoreDaemonsets: true, deleteEmptydirData: true, timeout: 10m, force: true, gracePeriod: 30, disableEviction: true, podSelector: a=b } }',
    {
      nodes: { names: [], labels: { tier: 'edge' } },
      flags: {
        ignoreDaemonsets: true,
        deleteEmptydirData: true,
        timeout: '10m',
        force: true,
        gracePeriod: 30,
        disableEviction: true,
        podSelector: 'a=b',
      },
    },
  ],
  label: ['{ action: label, node: cp-a, label: tier=edge }', { operation: 'tier=edge' }],
  taint: ['{ action: taint, node: cp-a, taint: "key=value:NoSchedule" }', { operation: 'key=value:NoSchedule' }],
  evict: [
    '{ action: evict, pods: shop/Deployment/web, node: worker-3, replacement: { node: worker-4, ip: 10.1.1.1 } }',
    { pods: ['shop/Deployment/web'], replacement: { node: 'worker-4', ip: '10.1.1.1' }, nodes: { names: ['worker-3'] } },
  ],
  delete: ['{ action: delete, pods: [web], node: worker-3 }', { pods: ['web'] }],
  restart: ['{ action: restart, component: kubelet, role: worker, batch: 5 }', { component: 'kubelet', batch: 5 }],
  upgrade: ['{ action: upgrade, component: kube-proxy, to: v1.20.15 }', { component: 'kube-proxy', to: 'v1.20.15' }],
  scale: ['{ action: scale, workload: shop/Deployment/web, replicas: 4 }', { workload: 'shop/Deployment/web', replicas: 4 }],
  surge: [
    '{ action: surge, pods: shop/Deployment/web, node: worker-3 }',
    { pods: ['shop/Deployment/web'], nodes: { names: ['worker-3'] } },
  ],
  rollout: ['{ action: rollout, workload: shop/Deployment/web }', { workload: 'shop/Deployment/web' }],
  apply: ['{ action: apply, manifest: new.yaml, affects: {} }', { manifest: 'new.yaml' }],
  configure: [
    '{ action: configure, set: { "loadBalancers/vip/onMarkedDown": shutdown-sessions } }',
    { set: { 'loadBalancers/vip/onMarkedDown': 'shutdown-sessions' } },
  ],
  'lb-member': [
    '{ action: lb-member, loadBalancer: vip, member: cp-a, operation: force-offline }',
    { loadBalancer: 'vip', member: 'cp-a', operation: 'force-offline' },
  ],
  'lb-connections': ['{ action: lb-connections, loadBalancer: vip, member: cp-a }', { loadBalancer: 'vip', member: 'cp-a' }],
  'lb-config': ['{ action: lb-config, operation: sync, instance: active }', { operation: 'sync', instance: 'active' }],
  failover: ['{ action: failover, loadBalancer: vip }', { loadBalancer: 'vip' }],
  'etcd-member': ['{ action: etcd-member, operation: remove, member: cp-a }', { operation: 'remove', member: 'cp-a' }],
  backup: ['{ action: backup, node: cp-a }', {}],
  restore: ['{ action: restore, node: cp-a }', {}],
  defrag: ['{ action: defrag, member: cp-a }', { member: 'cp-a' }],
  wait: ['{ action: wait, duration: 5m }', { duration: { least: 300_000, likely: 300_000, most: 300_000 } }],
  gate: [
    '{ action: gate, gate: [endpoints-on-nodes, { command: pg_isready, expect: yes. }] }',
    { gates: ['endpoints-on-nodes', { command: 'pg_isready', expect: 'yes.' }] },
  ],
  run: [
    '{ action: run, command: ./patch.sh, affects: { nodes: [cp-a], components: [kubelet], workloads: [web] }, rollback: ./un.sh, duration: { least: 1m, likely: 2m, most: 3m } }',
    {
      command: './patch.sh',
      rollback: './un.sh',
      affects: { nodes: ['cp-a'], components: ['kubelet'], workloads: ['web'] },
      duration: { least: 60_000, likely: 120_000, most: 180_000 },
    },
  ],
};

test('the table of test cases covers every action', () => assert.equal(Object.keys(TABLE).sort(), [...ACTIONS].sort()));
for (const [action, [step, fields]] of Object.entries(TABLE)) {
  test(`reads a step with the action ${action}`, () => {
    const read = one(step);
    assert.is(read.action, action);
    for (const [field, value] of Object.entries(fields)) assert.equal(read[field as keyof ActionStep], value, field);
  });
}

test('parallel and each contain steps, and steps without an id are numbered by position', () => {
  const { plan: read, found } = plan(`- id: workers
  each: { role: worker, batch: 10, maxUnavailable: 10 }
  steps:
    - { action: drain, flags: { timeout: 10m } }
    - { action: uncordon }
- parallel:
    - { id: dns, action: wait, duration: 1m }
    - { action: wait, duration: 2m }
`);
  assert.equal(found, []);
  const [each, parallel] = read.steps as [EachStep, ParallelStep];
  assert.equal(
    [each.kind, each.nodes.role, each.batch, each.maxUnavailable, each.steps.map(({ id }) => id)],
    ['each', 'worker', 10, 10, ['workers/1', 'workers/2']],
  );
  assert.equal([parallel.kind, parallel.id, parallel.steps.map(({ id }) => id)], ['parallel', 'step-2', ['dns', 'step-2/2']]);
});

test('reads a Drill as a plan, reads the window and defaults, and locates a default value under defaults', () => {
  const drill = plan('- { action: wait, duration: 1m }\n', { kind: 'Drill' });
  assert.equal([drill.plan.kind, drill.found], ['Drill', []]);
  const { steps, plan: read } = plan('- { action: reboot, node: cp-a, duration: 1m }\n- { action: reboot, node: cp-b, mode: abrupt }\n', {
    spec: '  window: { start: "2026-11-24T22:00", duration: 1h30m, zone: Europe/Berlin }\n  defaults: { mode: graceful, wait: 5m }\n',
  });
  const { start, duration, zone } = read.window!;
  assert.equal([start, duration, zone], ['2026-11-24T22:00', 5_400_000, 'Europe/Berlin']);
  assert.equal(
    steps.map(({ mode, wait }) => [mode, wait?.likely]),
    [
      ['graceful', 300_000],
      ['abrupt', 300_000],
    ],
  );
  assert.is(placeOf(steps[0]!, 'mode').pointer, '/0/spec/defaults/mode');
  assert.is(placeOf(steps[1]!, 'mode').pointer, '/0/spec/steps/1/mode');
});

const finds = (steps: string, ...expected: readonly (readonly [finding: string, blamed: string])[]) => {
  const { found, blamed } = plan(steps);
  assert.equal(
    found.map((text, index) => [text, blamed[index]]),
    expected,
  );
};

test('an unknown node is reported at its location with a suggestion', () => {
  finds('- { action: drain, node: cp-c }\n', ['input/reference error: there is no node cp-c; did you mean "cp-a"?', 'cp-c']);
  finds('- { action: reboot, nodes: [cp-a, worker-31], batch: 1 }\n', [
    'input/reference error: there is no node worker-31: the group worker ends at worker-30',
    'worker-31',
  ]);
  finds('- { action: run, command: x, affects: { nodes: [cp-a, gone] } }\n', ['input/reference error: there is no node gone', 'gone']);
  finds('- { action: evict, pods: web, node: worker-1, replacement: { node: worker-99 } }\n', [
    'input/reference error: there is no node worker-99: the group worker ends at worker-30',
    'worker-99',
  ]);
});

test('a balancer and its hosts are not nodes, and the error says where to declare them', () => {
  const findingsFor = (name: string) => plan(`- { action: reboot, node: ${name} }\n`).found;
  assert.equal(findingsFor('vip'), ['input/reference error: there is no node vip: vip is a load balancer; list its machines under hosts']);
  assert.equal(findingsFor('haproxy-1'), [
    'input/reference error: there is no node haproxy-1: if it is a machine of vip, list it there under hosts',
  ]);
});

test('a typo in the name of a group member suggests that member, never the whole group', () => {
  const findingsFor = (name: string) => plan(`- { action: drain, node: ${name} }\n`).found;
  assert.equal(findingsFor('worker12'), ['input/reference error: there is no node worker12; did you mean "worker-12"?']);
  assert.equal(findingsFor('wroker-3'), ['input/reference error: there is no node wroker-3; did you mean "worker-3"?']);
  assert.equal(findingsFor('worker99'), ['input/reference error: there is no node worker99']);
  assert.equal(findingsFor('wroker'), ['input/reference error: there is no node wroker; did you mean "worker"?']);
});

test('common words for many nodes get a hint with the correct syntax', () => {
  finds('- { each: { nodes: all }, steps: [{ action: drain }] }\n', [
    'input/reference error: there is no node all: every node is "*"',
    'all',
  ]);
  finds('- { action: drain, nodes: workers }\n', [
    'input/reference error: there is no node workers: all workers are { role: worker }',
    'workers',
  ]);
});

test('an invalid inventory is reported itself, and not as missing from the plan', () => {
  const own =
    'apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: p }\nspec: { inventory: i.yaml, steps: [{ action: wait, wait: 1m }] }\n';
  for (const text of [INVENTORY.replace('nodes:', 'nods:'), 'apiVersion: premortem.dev/v1alpha1\nkind: ClusterInventory\nspec: [']) {
    const { findings, invalid } = read([parseInput({ file: 'i.yaml', text }), parseInput({ file: 'p.yaml', text: own })]);
    assert.ok(invalid && findings.length > 0);
    assert.ok(findings.every(({ evidence: [{ place }] }) => place.file === 'i.yaml'));
  }
});

test('reports roles, labels and steps that select no node', () => {
  finds('- { action: reboot, role: infra }\n', ['input/reference error: no node has the role infra', 'infra']);
  finds('- { action: reboot, nodes: { labels: { tier: core } } }\n', [
    'input/reference error: no node has the label tier=core',
    '{ labels: { tier: core } }',
  ]);
  finds('- each: { role: gpu, batch: 1 }\n  steps: [{ action: reboot }]\n', [
    'input/reference error: no node has the role gpu',
    '{ role: gpu, batch: 1 }',
  ]);
  finds('- { id: all, action: reboot }\n', ['input/reference error: all does not specify a node', 'reboot']);
  finds('- { id: all, action: drain, nodes: [] }\n', ['input/reference error: all does not specify a node', '[]']);
});

test('add, replace and remove steps change which nodes later steps can name', () => {
  finds('- { action: add, node: cp-c }\n- { action: reboot, node: cp-c }\n');
  finds('- { action: replace, node: cp-a, replacement: { node: cp-c } }\n- { action: cordon, node: cp-c }\n');
  finds('- { id: away, action: remove, node: cp-a }\n- { action: reboot, node: cp-a }\n', [
    'input/reference error: node cp-a no longer exists: away removed it',
    'cp-a',
  ]);
  finds('- { action: remove, node: cp-a }\n- { action: add, node: cp-a }\n- { action: reboot, node: cp-a }\n');
  finds('- { id: new, action: add, node: cp-a }\n', ['input/contradiction error: new adds cp-a, which already exists', 'cp-a']);
  finds('- { id: new, action: add, role: worker }\n', ['input/reference error: new does not specify which node it adds', 'add']);
  finds('- each: { role: worker, batch: 1 }\n  steps: [{ action: remove }, { action: add }]\n');
  const enable = '{ action: lb-member, loadBalancer: vip, operation: enable }';
  finds(`- each: { nodes: [cp-c, cp-d], batch: 1 }\n  steps: [{ action: add }, ${enable}]\n- { action: reboot, node: cp-c }\n`);
});

test('new control-plane nodes are recognized by their role, their join command, the API balancer and their names', () => {
  const servers = (steps: string) => {
    const text = `apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: p }\nspec:\n  steps:\n${steps.replace(/^(?=.)/gm, '    ')}`;
    const { pairs, findings } = read([parseInput({ file: 'i.yaml', text: INVENTORY }), parseInput({ file: 'p.yaml', text })]);
    assert.equal(
      findings.map(({ message }) => message),
      [],
    );
    return (pairs[0]!.plan.steps[0] as ActionStep).servers;
  };
  assert.equal(servers('- { action: add, nodes: [one, two], role: control-plane }\n'), ['one', 'two']);
  assert.equal(servers('- { action: add, nodes: [cp-c, worker-31] }\n'), ['cp-c'], 'called like the others of the control plane');
  assert.is(servers('- { action: add, node: cp-c, role: worker }\n'), undefined);
  const join = 'kubeadm join api:6443 --token x --discovery-token-ca-cert-hash sha256:1';
  assert.equal(servers(`- { action: run, command: "ssh one sudo ${join} --control-plane" }\n`), ['one']);
  assert.is(servers(`- { action: run, node: one, command: "${join}" }\n`), undefined);
  assert.is(servers(`- { action: run, node: cp-a, command: "${join} --control-plane" }\n`), undefined, 'joins again');
  const member = '- { action: lb-member, loadBalancer: vip, member: one, operation: enable }\n';
  assert.equal(servers(`- { action: add, node: one }\n${member}`), ['one']);
});

test('reports an uncordon before its cordon, however the nodes are selected', () => {
  const early = (who: string) => `input/contradiction warning: back uncordons ${who}, which no step before it has cordoned or drained`;
  finds('- { id: back, action: uncordon, node: cp-a }\n- { action: drain, node: cp-a }\n', [early('cp-a'), 'cp-a']);
  finds('- { action: drain, node: cp-b }\n- { id: back, action: uncordon, node: cp-a }\n', [early('cp-a'), 'cp-a']);
  finds('- { action: cordon, node: worker-1 }\n- { id: back, action: uncordon, node: worker-2 }\n', [early('worker-2'), 'worker-2']);
  finds('- each: { labels: { tier: edge }, batch: 5 }\n  steps: [{ id: back, action: uncordon }, { action: drain }]\n', [
    early('nodes with tier=edge'),
    'uncordon',
  ]);
});

test('does not report an uncordon after a cordon, or of a node that is already cordoned', () => {
  finds('- { action: drain, role: worker }\n- { action: uncordon, node: worker-2 }\n');
  finds('- { action: cordon, node: worker-2 }\n- { action: uncordon, nodes: { labels: { tier: edge } } }\n');
  finds('- each: { role: control-plane, batch: 1 }\n  steps: [{ action: drain }, { action: uncordon }]\n');
  finds('- { action: uncordon, node: off }\n');
});

test('reports unknown load balancers and setting paths', () => {
  finds('- { action: failover, loadBalancer: vpi }\n', [
    'input/reference error: there is no load balancer vpi; did you mean "vip"?',
    'vpi',
  ]);
  assert.match(
    plan('- { action: configure, set: { "loadBalancers/vpi/onMarkedDown": shutdown-sessions } }\n').found[0]!,
    /vpi.*did you mean "vip"/,
  );
});

test('reports duplicate step ids and a plan without steps', () => {
  finds('- { id: a, action: wait, duration: 1m }\n- { id: a, action: wait, duration: 1m }\n', [
    'input/contradiction error: duplicate step id a',
    'a',
  ]);
  assert.equal(plan('[]\n').found, ['input/plan warning: p has no steps']);
  finds('- { id: both, parallel: [] }\n- { action: wait, duration: 1m }\n', ['input/plan warning: both has no steps', '[]']);
  finds('- { id: roll, each: { role: worker }, steps: [] }\n', ['input/plan warning: roll has no steps', '[]']);
});

test('batch next to each is an error that says it belongs inside each', () => {
  finds('- { each: { role: worker }, batch: 10, steps: [{ action: reboot }] }\n', [
    'input/schema error: "batch" belongs inside each, as in each: { role: worker, batch: 10 }',
    'batch',
  ]);
});

test('reports all errors of a plan at once, each with its line, column and a suggestion', () => {
  const { found, places, invalid } = plan(`- { action: rebot, node: cp-a }
- { action: reboot, nod: cp-a }
- { action: reboot, node: cp-a, mode: gracefull }
- { action: reboot, node: cp-a, duration: 3 moments }
- { action: drain, node: cp-a, flags: { ignoreDaemonset: true } }
- { action: upgrade, to: 130 }
- { action: scale, workload: web }
- { node: cp-a }
- { action: gate, gate: node-redy }
- parallel: [{ action: restrat, component: kubelet }]
- each: { role: worker, bach: 2 }
  steps: []
`);
  assert.ok(invalid);
  const located = found.map((text, index) => `${places[index]} ${text.replace('input/schema error: ', '')}`);
  assert.equal(located, [
    'p.yaml:6:17 "rebot" is not an action; did you mean "reboot"?',
    'p.yaml:7:25 "nod" is not known here; did you mean "node"?',
    'p.yaml:8:43 "gracefull" is not known here; did you mean "graceful"?',
    'p.yaml:9:47 "3 moments" is not a duration such as 15m or 1h30m',
    'p.yaml:10:45 "ignoreDaemonset" is not known here; did you mean "ignoreDaemonsets"?',
    'p.yaml:11:30 a version is text, and YAML reads 130 as the number 130: write it in quotes, "130"',
    'p.yaml:12:7 "replicas" is missing',
    'p.yaml:13:7 a step needs action, parallel or each',
    'p.yaml:14:29 "node-redy" is not known here; did you mean "node-ready"?',
    'p.yaml:15:28 "restrat" is not an action; did you mean "restart"?',
    'p.yaml:16:29 "bach" is not known here; did you mean "batch"?',
  ]);
});

test('a missing field is reported with its valid values', () => {
  assert.equal(plan('- { action: lb-member, loadBalancer: api, member: cp-a }\n').found, [
    'input/schema error: "operation" is missing: expected enable, disable, force-offline or remove',
  ]);
});

test('a typo in the key "action" is reported, alone and beside other errors, and the step is not read', () => {
  const { found, places, invalid, steps } = plan('- { acton: drain, node: cp-a }\n- { Action: reboot, bacth: 2 }\n');
  assert.equal(found, [
    'input/schema error: "acton" is not known here; did you mean "action"?',
    'input/schema error: "Action" is not known here; did you mean "action"?',
  ]);
  assert.equal(places, ['p.yaml:6:9', 'p.yaml:7:9']);
  assert.ok(invalid);
  assert.equal(steps, []);
});

test('an unknown action without a close match is reported with the list of actions', () => {
  const { found } = plan('- { action: command }\n');
  assert.match(found.join('; '), /"command" is not an action: expected one of reboot, shutdown, .* and run/);
});

test('steps written in prose get a hint with the correct syntax', () => {
  const errorsFor = (step: string) => plan(`- ${step}\n`).found.map((text) => text.replace('input/schema error: ', ''));
  assert.equal(errorsFor('reboot: cp-a'), ['a step needs action, parallel or each: write { action: reboot, node: cp-a }']);
  assert.equal(errorsFor('reboot cp-a'), [
    'this must be a mapping, not the text "reboot cp-a": a step is written as { action: reboot, node: NAME }',
  ]);
  assert.equal(errorsFor('{ action: reboot, node: [cp-a, cp-b] }'), ['node takes one name: use nodes for several']);
  finds('- { action: reboot, role: workers }\n', [
    'input/reference error: no node has the role workers; did you mean "worker"?',
    'workers',
  ]);
});

test('a command that checks the health of all etcd members is read as the etcd-healthy gate', () => {
  const gated = (command: string) =>
    plan(`- { action: reboot, node: cp-a, duration: 1m, gate: { command: '${command}' } }\n`).steps[0]!.gates;
  const every = [
    'etcdctl endpoint health --cluster',
    'kubectl -n kube-system exec etcd-cp-a -- etcdctl --cacert /ca.crt endpoint health --cluster -w table',
    'ETCDCTL_API=3 etcdctl --endpoints=https://10.0.0.1:2379,https://10.0.0.2:2379,https://10.0.0.3:2379 endpoint health',
  ];
  for (const command of every) assert.equal(gated(command), ['etcd-healthy'], command);
  for (const command of ['etcdctl endpoint health', 'etcdctl endpoint health --cluster || true', 'etcdctl endpoint status --cluster'])
    assert.equal(gated(command), [{ command }], command);
  const [step] = plan(`- { action: run, command: '${every[0]}', gate: node-ready }\n`).steps;
  assert.equal([step!.action, step!.gates], ['gate', ['etcd-healthy', 'node-ready']]);
  const [bare] = plan(`- { action: run, command: '${every[0]}' }\n`).steps;
  assert.equal([bare!.command, placeOf(bare!, 'gate').pointer.split('/').at(-1)], [undefined, 'command']);
});

test('a command that only reboots or powers off nodes, or restarts a component, is read as that action', () => {
  const done = (command: string, more = ', nodes: [cp-a, cp-b]') => {
    const [one] = plan(`- { action: run, command: '${command}'${more} }\n`).steps;
    return [one!.action, one!.component, placeOf(one!, 'action').pointer.split('/').at(-1)];
  };
  for (const command of [
    'sudo reboot',
    'systemctl reboot',
    'shutdown -r now',
    'reboot --force',
    'apt-get update && apt-get -y dist-upgrade && sudo reboot',
    'yum -y update; systemctl stop kubelet; reboot',
    '[ -f /var/run/reboot-required ] && reboot',
  ])
    assert.equal(done(command), ['reboot', undefined, 'command'], command);
  assert.equal(done('poweroff'), ['shutdown', undefined, 'command']);
  // Read in no time, however many flags there are.
  assert.equal(done(`reboot${' --force'.repeat(60)} now?`)[0], 'run');
  assert.equal(done('sudo systemctl restart kubelet.service'), ['restart', 'kubelet', 'command']);
  assert.equal(done('service etcd restart'), ['restart', 'etcd', 'command']);
  assert.equal(done('systemctl stop kubelet'), ['restart', 'kubelet', 'command']);
  assert.equal(
    plan(
      "- { action: run, command: 'systemctl stop kubelet', node: cp-a }\n- { action: run, command: 'systemctl start kubelet', node: cp-a }\n",
    ).steps.map(({ operation }) => operation),
    ['stop', 'start'],
  );
  const called = (command: string) => plan(`- { action: run, command: "${command}" }\n`).steps[0]!;
  for (const command of ['ssh cp-a sudo reboot', "ssh -t -o BatchMode=yes root@cp-a 'systemctl reboot'", 'ssh -p 22 cp-a -- reboot'])
    assert.equal([called(command).action, called(command).nodes, called(command).id], ['reboot', { names: ['cp-a'] }, 'step-1'], command);
  assert.is(called('ssh cp-a').action, 'run');
  assert.is(called('ssh cp-a ./patch.sh').action, 'run');
  assert.is(called(`ssh ${'-o '.repeat(60)}`).action, 'run', 'and soon');
  assert.equal(
    [called('sleep 300').action, called('sleep 300').duration?.likely, called('sleep 5m').duration?.likely],
    ['wait', 300_000, 300_000],
  );
  for (const command of [
    './reboot',
    'apt-get upgrade || reboot',
    './own.sh && reboot',
    'systemctl restart sshd',
    'systemctl restart kubelet etcd',
    'echo reboot',
  ])
    assert.is(done(command)[0], 'run', command);
  assert.is(done('reboot', '')[0], 'run', 'nobody says where');
  assert.is(done('reboot', ', node: cp-a, affects: { components: [kubelet] }')[0], 'run', 'it says what it touches');
  assert.is(done('reboot', ', affects: { nodes: [cp-a] }')[0], 'reboot', 'it says where it runs');
  assert.is(done('./patch.sh', ', affects: { nodes: [cp-a] }')[0], 'run');
  assert.equal(done('systemctl daemon-reload && sudo systemctl restart containerd kubelet').slice(0, 2), ['restart', 'kubelet']);
  assert.equal(done('systemctl disable --now haproxy.service keepalived').slice(0, 2), ['restart', 'keepalived']);
  const { plan: looped } = plan('- { each: { role: control-plane }, steps: [{ action: run, command: reboot }] }\n');
  assert.is(((looped.steps[0] as EachStep).steps[0] as ActionStep).action, 'reboot');
});

test('a kubectl command with an equivalent step is read as that step under any wrapper, and is located at the command', () => {
  const stepFor = (command: string, more = '') => {
    const { kind: _, id: _id, at: _at, gates: _gates, ...step } = plan(`- { action: run, command: '${command}'${more} }\n`).steps[0]!;
    return step as Record<string, unknown>;
  };
  const on = (...names: string[]) => ({ nodes: { names } });
  assert.equal(
    stepFor('kubectl --context prod drain cp-a node/cp-b --ignore-daemonsets --delete-emptydir-data=true --timeout=300s --grace-period 30'),
    {
      action: 'drain',
      ...on('cp-a', 'cp-b'),
      flags: { ignoreDaemonsets: true, deleteEmptydirData: true, timeout: '300s', gracePeriod: 30 },
    },
  );
  assert.equal(
    stepFor('sudo kubectl drain cp-a', ', node: cp-b'),
    { action: 'drain', ...on('cp-a'), flags: {} },
    'called on cp-b, done to cp-a',
  );
  assert.equal(stepFor('kubectl drain -l tier=edge --force'), {
    action: 'drain',
    nodes: { names: [], labels: { tier: 'edge' } },
    flags: { force: true },
  });
  assert.equal(stepFor('kubectl cordon cp-a'), { action: 'cordon', ...on('cp-a') });
  assert.equal(stepFor('oc uncordon "cp-a"'), { action: 'uncordon', ...on('cp-a') });
  assert.equal(stepFor('kubectl taint nodes cp-a off=yes:NoExecute'), { action: 'taint', ...on('cp-a'), operation: 'off=yes:NoExecute' });
  assert.equal(stepFor('kubectl label node cp-a tier- x=y --overwrite'), { action: 'label', ...on('cp-a'), operation: '["tier-","x=y"]' });
  assert.equal(stepFor('kubectl -n shop scale deploy/web --replicas=0'), {
    action: 'scale',
    workload: 'shop/Deployment/web',
    replicas: 0,
    async: true,
  });
  assert.equal(stepFor('kubectl scale --replicas 3 statefulset db'), {
    action: 'scale',
    workload: 'StatefulSet/db',
    replicas: 3,
    async: true,
  });
  assert.is(stepFor('kubectl rollout undo deploy/web').action, 'rollout');
  assert.is(stepFor('kubectl rollout undo deploy/web').workload, 'Deployment/web');
  assert.equal(stepFor('kubectl rollout restart deployment web -n shop'), {
    action: 'rollout',
    workload: 'shop/Deployment/web',
    async: true,
  });
  assert.equal(stepFor('kubectl delete pod web-1 web-2 -n shop'), { action: 'delete', pods: ['shop/web-1', 'shop/web-2'] });
  assert.equal(stepFor('kubectl -n kube-system delete pods -l k8s-app=kube-dns'), { action: 'delete', pods: ['coredns'] });
  for (const command of [
    'kubectl drain $NODE',
    'kubectl drain --ignore-daemonsets',
    'kubectl drain cp-a --dry-run=client',
    'kubectl drain cp-a --frobnicate',
    'kubectl scale deploy/web deploy/api --replicas=0',
    'kubectl scale --replicas=3 -f web.yaml',
    'kubectl rollout restart deploy',
    'kubectl delete pod -l app=web -n shop',
    'kubectl delete pods --all',
    'kubectl delete deploy web',
    'kubectl get nodes',
  ])
    assert.is(stepFor(command).action, 'run', command);
  assert.is(stepFor('kubectl drain cp-a', ', affects: {}').action, 'run', 'it says what it touches');
  finds("- { action: run, command: 'kubectl drain cp-z --ignore-daemonsets' }\n", [
    'input/reference error: there is no node cp-z; did you mean "cp-a"?',
    "'kubectl drain cp-z --ignore-daemonsets'",
  ]);
});

test('a command that deletes unknown objects is reported as not simulated', () => {
  for (const command of ['helm uninstall api -n shop', 'kubectl delete -f ingress.yaml', 'kubectl -n shop delete all -l app=web'])
    assert.match(plan(`- { action: run, command: '${command}' }\n`).found.map(String).join(), /error: .* looks disruptive/, command);
});

test('an unsimulated command that looks disruptive is reported, also on nodes that the plan names', () => {
  const findingsFor = (command: string) =>
    plan(`- { each: { role: worker }, steps: [{ id: x, action: run, command: "${command}" }] }\n`).found;
  for (const command of [
    'kubectl drain $(./next.sh)',
    './prepare.sh || systemctl restart $(./unit.sh)',
    'killall -9 etcd',
    'kill $(pidof kubelet)',
    'systemctl kill kubelet',
    'systemctl restart NetworkManager',
    'ip link set eth0 down',
    'rm -rf /var/lib/etcd',
    'etcdctl member remove 8e9e05c52164694d',
    'ipmitool -H bmc chassis power cycle',
    'echo b > /proc/sysrq-trigger',
  ])
    assert.match(
      findingsFor(command).join('\n'),
      /^input\/plan error: x .* looks disruptive and is not simulated(?:\. A wait .*)?$/,
      command,
    );
  const guide = 'apt-get install -y kubelet=1.31.4-1.1 && systemctl restart kubelet';
  for (const command of [
    guide,
    'systemctl daemon-reload',
    'kubectl drain $NODE && ssh $NODE reboot',
    'ssh $NODE reboot',
    'kubectl get nodes | grep reboot',
    "ssh $NODE 'apt-get -y upgrade && reboot'",
  ])
    assert.equal(findingsFor(command), [], command);
  assert.equal(
    findingsFor('./patch.sh'),
    [
      'input/plan info: x runs an unrecognized command that is not simulated. A wait for Ready would not notice damage that leaves the host running',
    ],
    'it may do anything there',
  );
  assert.match(findingsFor('sysctl -p').join(), /^input\/plan info: x changes kernel parameters, which is not simulated/);
});

test("a variable in place of a node name in a command is the loop's current node", () => {
  const turn = (command: string) => {
    const each = plan(`- { each: { role: worker }, steps: [{ action: run, command: '${command}' }] }\n`).plan.steps[0] as EachStep;
    const { action, nodes } = each.steps[0] as ActionStep;
    return nodes === undefined ? action : `${action} elsewhere`;
  };
  for (const node of ['$NODE', '${node}', '"$n"', '{{ node }}', '{{ inventory_hostname }}', '{node}']) {
    assert.is(turn(`kubectl drain ${node} --ignore-daemonsets`), 'drain', node);
    assert.is(turn(`ssh -t root@${node} sudo reboot`), 'reboot', node);
    assert.is(turn(`kubectl uncordon node/${node}`), 'uncordon', node);
  }
  assert.is(turn('kubectl cordon worker-1'), 'cordon elsewhere');
  for (const command of [
    'kubectl drain $A $B',
    'kubectl -n $NS delete pod web',
    'ssh $NODE ./patch.sh',
    'kubectl scale deploy/$WEB --replicas=0',
  ])
    assert.is(turn(command), 'run', command);
  assert.equal(plan("- { action: run, node: cp-a, command: 'kubectl drain $NODE' }\n").steps[0]!.nodes, { names: ['cp-a'] });
  assert.is(plan("- { action: run, command: 'kubectl drain $NODE' }\n").steps[0]!.action, 'run', 'nobody says which');
});

test("rolling out kube-proxy's DaemonSet, or deleting its pods, restarts kube-proxy", () => {
  const done = (step: string) => {
    const [one] = plan(`- ${step}\n`).steps;
    return [one!.action, one!.component, one!.workload, one!.pods, placeOf(one!, 'component').pointer];
  };
  const restart = (pointer: string) => ['restart', 'kube-proxy', undefined, undefined, `/0/spec/steps/0/${pointer}`];
  assert.equal(done('{ action: rollout, workload: kube-system/DaemonSet/kube-proxy }'), restart('workload'));
  assert.equal(done('{ action: delete, pods: kube-proxy, node: worker-1 }'), restart('pods'));
  assert.is(done('{ action: rollout, workload: web/Deployment/kube-proxy-dashboard }')[0], 'rollout');
  assert.is(done('{ action: delete, pods: [kube-proxy, coredns], node: worker-1 }')[0], 'delete');
});

test('a node pattern selects every node whose name matches', () => {
  finds('- { action: reboot, nodes: cp-* }\n');
  finds('- { action: reboot, nodes: [work*er-*, cp-a] }\n');
  finds('- { action: cordon, nodes: worker-* }\n- { action: uncordon, node: worker-1 }\n');
  finds('- { action: reboot, nodes: [node-*] }\n', ['input/reference error: no node matches node-*: the first is cp-a', 'node-*']);
  finds('- { action: reboot, nodes: "worker-[1-3]" }\n', [
    'input/reference error: no node matches worker-[1-3]: the only supported wildcard is *',
    '"worker-[1-3]"',
  ]);
  finds('- { id: more, action: add, nodes: worker-* }\n', [
    'input/reference error: more adds nodes, but worker-* matches only existing nodes',
    'worker-*',
  ]);
});

test('reports a start step for a node that was not shut down', () => {
  const early = 'input/contradiction warning: up starts worker-1, which no step before it has shut down';
  finds('- { id: up, action: start, node: worker-1 }\n', [early, 'worker-1']);
  finds('- { action: shutdown, node: worker-2 }\n- { id: up, action: start, node: worker-1 }\n', [early, 'worker-1']);
  finds('- { action: shutdown, role: worker }\n- { action: start, node: worker-1 }\n');
  finds('- { action: run, command: ./power-off.sh, mode: abrupt, affects: { nodes: [worker-1] } }\n- { action: start, node: worker-1 }\n');
});

test('reports a drain of one node followed by a reboot of another as a probable typo', () => {
  const drained = '- { id: out, action: drain, node: worker-1 }\n';
  const astray = (does: string) =>
    `input/contradiction warning: down ${does}, which is not drained; out drains worker-1, which has no maintenance step`;
  finds(`${drained}- { id: down, action: reboot, node: worker-2 }\n- { action: uncordon, node: worker-1 }\n`, [
    astray('reboots worker-2'),
    'worker-2',
  ]);
  finds(`${drained}- { id: down, action: shutdown, node: worker-2 }\n`, [astray('shuts down worker-2'), 'worker-2']);
  const round = (out: string, down: string) =>
    `- { id: out, action: drain, node: ${out} }\n- { id: down, action: reboot, node: ${down} }\n- { action: uncordon, node: ${out} }\n`;
  finds(round('worker-2', 'worker-2').replaceAll('id: ', 'id: first-') + round('worker-1', 'worker-2'), [
    astray('reboots worker-2'),
    'worker-2',
  ]);
});

test('does not suspect a typo if the drained node is handled later, or the rebooted node needs no drain', () => {
  const out = '- { action: drain, node: worker-1 }\n';
  const own = '- { action: reboot, node: worker-1 }\n';
  finds(`${out}- { action: reboot, node: worker-2 }\n${own}`);
  finds(`${out}- { action: drain, node: worker-2 }\n- { action: reboot, node: worker-2 }\n`);
  finds(`${out}- { action: reboot, node: cp-a }\n`);
  finds(`${out}- { action: reboot, node: off }\n`);
  finds(`${out}- { action: run, command: ./firmware.sh, affects: { nodes: [worker-1] } }\n- { action: reboot, node: worker-2 }\n`);
  finds(`${out}- { action: uncordon, node: worker-1 }\n- { action: reboot, node: worker-2 }\n`);
});

test('reports a node that is listed twice in a step', () => {
  finds('- { id: all, action: reboot, nodes: [cp-a, cp-b, cp-a] }\n', [
    'input/contradiction warning: all names cp-a twice: was another node meant?',
    'cp-a',
  ]);
});

test('moving the manifest of a static pod stops or starts its component, and copying it does not', () => {
  const done = (command: string) => {
    const { action, component, operation } = one(`{ action: run, command: "${command}", node: cp-a }`);
    return [action, component, operation].filter(Boolean).join(' ');
  };
  const there = '/etc/kubernetes/manifests';
  assert.is(done(`mv ${there}/kube-apiserver.yaml /root/`), 'restart kube-apiserver stop');
  const moves = [`mv ${there}/kube-apiserver.yaml /root/`, `sudo mv /root/kube-apiserver.yaml ${there}/`];
  const back = plan(moves.map((command) => `- { action: run, command: "${command}", node: cp-a }\n`).join(''));
  assert.equal([back.steps[1].action, back.steps[1].component, back.steps[1].operation], ['restart', 'kube-apiserver', 'start']);
  assert.equal(back.found, []);
  assert.is(done(`rm ${there}/etcd.yaml`), 'restart etcd stop');
  for (const [command, component] of [
    [`sed -i s/x/y/ ${there}/kube-apiserver.yaml`, 'kube-apiserver'],
    [`cp new/kube-scheduler.yaml ${there}/`, 'kube-scheduler'],
  ]) {
    const { steps, found } = plan(`- { action: run, command: "${command}", node: cp-a }\n`);
    assert.equal([steps[0].action, steps[0].component], ['restart', component]);
    assert.match(found.join(), /warning: .*what it changes is unknown/);
  }
  const all = one(`{ action: run, command: "mv ${there} /tmp/m && sleep 20 && mv /tmp/m ${there}", node: cp-a }`);
  assert.equal([all.affects, all.mode, all.duration?.likely], [{ components: ['etcd', 'kube-apiserver'] }, 'graceful', 20_000]);
  const single = one(
    `{ action: run, command: "cd ${there} && mv kube-apiserver.yaml /tmp && sleep 20 && mv /tmp/kube-apiserver.yaml .", node: cp-a }`,
  );
  assert.equal(single.affects, { components: ['kube-apiserver'] });
  for (const command of [`cp ${there}/kube-apiserver.yaml /root/`, `cp kube-vip.yaml ${there}/`])
    assert.is(plan(`- { action: run, command: "${command}", node: cp-a }\n`).steps[0]!.action, 'run', command);
});

test.run();
