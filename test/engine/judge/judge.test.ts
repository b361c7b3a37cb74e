import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { judge } from '../../../src/engine/judge/judge.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { partNamed } from '../../../src/model/node-set.js';
import { impact, worldOf } from './world.js';
import { long } from '../../long.js';

const HEAD = 'apiVersion: premortem.dev/v1alpha1\nmetadata: { name: a }\n';
const world = (spec: string, steps: string) =>
  worldOf(`${HEAD}kind: ClusterInventory\nspec: ${spec}\n---\n${HEAD}kind: ChangePlan\nspec: { steps: ${steps} }\n`);

/** Builds a rule with defaults for the other keys. */
function rule(text: string) {
  const { rules, problems } = loadRules([
    {
      id: 'test/rule',
      file: 'rule.yaml',
      text: `confidence: high\nwhy: Because.\nfix: Do not.\nsources: [x]\n${text.includes('severity:') ? '' : 'severity: error\n'}${text}`,
    },
  ]);
  assert.equal(problems, []);
  return rules;
}

const NODES =
  '[{ name: m, count: 3, roles: [control-plane] }, { name: w1, kubeletVersion: v1.30.0 }, { name: w2, kubeletVersion: v1.30.0, cgroupVersion: v2 }, { name: w3 }]';
const F5 = '{ name: vip, vendor: f5-bigip, fronts: kube-apiserver, members: [m-1, m-2, m-3], serviceDownAction: none }';

const judging = suite('applying rules');

judging('merges findings that differ only in location', () => {
  const { findings, decided, unknown } = judge(
    rule('for: { node: node }\nwhen: \'has(node.kubeletVersion)\'\nsay: old\nblame: { node.kubeletVersion: "{{node.name}}" }'),
    world(`{ nodes: ${NODES} }`, '[]'),
  );
  assert.is(findings.length, 1);
  assert.is(findings[0]!.count, 2);
  assert.equal(
    findings[0]!.evidence.map(({ label, place }) => [label, place.pointer]),
    [
      ['w1', '/0/spec/nodes/1/kubeletVersion'],
      ['w2', '/0/spec/nodes/2/kubeletVersion'],
    ],
  );
  assert.equal([decided, unknown], [1, 0]);
});

judging('merges matches with the same message and adds up their nodes', () => {
  const messagesFor = (say: string) =>
    judge(
      rule(`for: { node: node }\nwhen: 'has(node.kubeletVersion)'\nsay: '${say}'\nblame: { node: "here" }`),
      world(
        '{ nodes: [{ name: m, count: 3, roles: [control-plane], kubeletVersion: v1.30.0 }, { name: w, count: 5, kubeletVersion: v1.30.0 }, { name: x, kubeletVersion: v1.31.0 }] }',
        '[]',
      ),
    ).findings.map(({ message, count }) => [message, count]);
  assert.equal(messagesFor('{{node.kubeletVersion}} on {{plural(node.count, "node")}}'), [
    ['v1.30.0 on 8 nodes', 2],
    ['v1.31.0 on 1 node', undefined],
  ]);
  assert.equal(messagesFor('{{plural(node.count, "node")}}'), [['9 nodes', 3]]);
});

judging('matches with different messages stay separate findings', () => {
  const { findings } = judge(rule('for: { node: node }\nwhen: node.count > 0\nsay: "{{node.name}}"'), world(`{ nodes: ${NODES} }`, '[]'));
  assert.equal(
    findings.map(({ message }) => message),
    ['m', 'w1', 'w2', 'w3'],
  );
});

judging('a merged finding has the highest severity, and its steps in plan order', () => {
  const text = 'severity: \'step.id == "b" ? "error" : "info"\'\nfor: { step: step }\nsay: stopped\nblame: { step: "{{step.id}}" }';
  const { findings } = judge(
    rule(text),
    world(
      '{ nodes: [{ name: n }] }',
      '[{ id: c, action: reboot, node: n }, { id: b, action: reboot, node: n }, { id: a, action: reboot, node: n }]',
    ),
  );
  assert.equal(
    findings.map(({ severity, steps }) => [severity, steps]),
    [['error', ['c', 'b', 'a']]],
  );
});

judging('an undecided rule reports the missing fact once and no finding', () => {
  const { findings, decided, unknown } = judge(
    rule('for: { node: node }\nwhen: node.kubeletVersion.olderThan("1.28")\nsay: old'),
    world(`{ nodes: ${NODES} }`, '[]'),
  );
  assert.equal(
    findings.map(({ rule: id, severity, message, missing, count }) => [id, severity, message, missing, count]),
    [
      [
        'input/unknown',
        'info',
        'missing data: kubeletVersion of 4 nodes (m first); needed by test/rule',
        { fact: 'kubeletVersion of 4 nodes (m first)', name: 'kubeletVersion', rules: ['test/rule'], collect: 'kubectl get nodes -o json' },
        2,
      ],
    ],
  );
  assert.equal([decided, unknown], [0, 1]);
});

judging('nodes that lack a fact in two rows are counted once', () => {
  const { findings } = judge(
    rule('for: { c: component }\nwhen: c.component == "kubelet" && (size(c.flags) > 0 || size(c.gates) > 0)\nsay: set'),
    world('{ nodes: [{ name: w, count: 4, kubelet: { failSwapOn: true } }, { name: v }] }', '[]'),
  );
  assert.equal(
    findings.map(({ missing }) => missing!.fact),
    ['kubelet/flags of 5 nodes (w first)'],
  );
});

judging('does not request a fact that another condition makes irrelevant', () => {
  const { findings, unknown } = judge(
    rule('for: { node: node }\nwhen: node.kubeletVersion.olderThan("1.28") && node.count > 9\nsay: old'),
    world(`{ nodes: ${NODES} }`, '[]'),
  );
  assert.equal([findings, unknown], [[], 0]);
});

judging('requests a missing list before the fields of its items', () => {
  const { findings } = judge(
    rule('for: { host: host, certificate: certificate }\nwhen: certificate.node == host.node && !host.rotateCertificates\nsay: ends'),
    world(`{ nodes: ${NODES} }`, '[{ action: reboot, node: w1 }]'),
  );
  assert.equal(
    findings.map(({ missing }) => missing?.fact),
    ['certificates'],
  );
});

judging('merges the batches of a step into one finding that names the step', () => {
  const { findings } = judge(
    rule('for: { step: step }\nwhen: step.nodeCount == 1\nsay: "{{step.id}} does it"'),
    ((one) => ({
      ...one,
      timeline: {
        ...one.timeline,
        steps: one.timeline.steps.flatMap((move) => [1, 2, 10].map((n) => ({ ...move, id: `${move.id}#${n}` }))),
      },
    }))(world(`{ nodes: ${NODES} }`, '[{ id: a, action: reboot, node: w1 }, { id: b, action: reboot, node: w2 }]')),
  );
  assert.equal(
    findings.map(({ message, steps }) => [message, steps]),
    [
      ['a does it', ['a#1', 'a#2', 'a#10']],
      ['b does it', ['b#1', 'b#2', 'b#10']],
    ],
  );
});

judging('merges batch findings that differ in node names, and counts the others', () => {
  const rolled = (steps: string): ReturnType<typeof world> => {
    const whole = world(`{ nodes: ${NODES} }`, steps);
    const batches = whole.timeline.steps.flatMap((move) =>
      move.nodes.length === 1
        ? [move]
        : move.nodes.map((node, index) => ({
            ...move,
            id: `${move.id}#${index + 1}`,
            nodes: [node],
            nodeCount: 1,
            parts: [partNamed(whole.inventory, node)],
          })),
    );
    return { ...whole, timeline: { ...whole.timeline, steps: batches } };
  };
  const roll = '{ id: roll, action: reboot, nodes: [m-1, m-2, m-3], batch: 1 }';
  const { findings } = judge(
    rule('for: { stop: stop }\nsay: "{{stop.step}} stops {{stop.node}}"'),
    rolled(`[${roll}, { id: a, action: reboot, node: m-1 }, { id: b, action: reboot, node: m-2 }]`),
  );
  assert.equal(
    findings.map(({ message, steps, evidence }) => [message, steps, evidence.length]),
    [
      ['roll#1 stops m-1 (and 2 more like it)', ['roll#1', 'roll#2', 'roll#3'], 1],
      ['a stops m-1', ['a'], 1],
      ['b stops m-2', ['b'], 1],
    ],
  );
  const judged = judge(
    rule('for: { stop: stop, node: node }\nwhen: node.name != "m"\nsay: "{{stop.step}} stops {{stop.node}} under {{node.name}}"'),
    rolled(`[${roll}]`),
  );
  assert.is(judged.findings.length, 3, 'what stands at different places is told of each');
});

judging('mentions a known default when requesting a fact', () => {
  const balancer = F5.replace(', serviceDownAction: none', '');
  const { findings } = judge(
    rule('for: { balancer: balancer }\nwhen: "!balancer.closesOnMarkDown"\nsay: kept'),
    world(`{ nodes: ${NODES}, loadBalancers: [${balancer}] }`, '[]'),
  );
  assert.is(findings[0]!.message, "missing data: serviceDownAction of vip (F5's default is none); needed by test/rule");
  assert.is(findings[0]!.evidence[0].place.pointer, '/0/spec/loadBalancers/0/serviceDownAction');
});

judging('an unknown severity becomes a warning, and its fact is requested', () => {
  const text = 'severity: \'node.ready ? "info" : "error"\'\nfor: { node: node }\nwhen: node.name == "w3"\nsay: here';
  const { findings, unknown } = judge(rule(text), world(`{ nodes: ${NODES} }`, '[]'));
  assert.equal(
    findings.map(({ rule: id, severity }) => [id, severity]),
    [
      ['test/rule', 'warning'],
      ['input/unknown', 'info'],
    ],
  );
  assert.is(unknown, 1);
});

judging('reports an error in a rule and runs the others', () => {
  const text = 'for: { node: node }\nwhen: node.count / (node.count - node.count) > 1\nsay: never';
  const { findings, unknown } = judge(rule(text), world(`{ nodes: ${NODES} }`, '[]'));
  assert.equal(
    findings.map(({ rule: id, message, evidence }) => [id, message, evidence[0].place.pointer]),
    [['input/rule', 'the rule test/rule could not be applied: a division by zero', '/0/when']],
  );
  assert.is(unknown, 1);
});

long(judging)('reports a rule that exceeds the step limit', () => {
  const steps = `[${Array.from({ length: 120 }, (_, i) => `{ id: s${i}, action: reboot, node: w1 }`).join(', ')}]`;
  const text = 'for: { a: step, b: step, c: step }\nwhen: a.at + b.at + c.at < 0.0\nsay: never';
  const { findings, unknown } = judge(rule(text), world(`{ nodes: ${NODES} }`, steps));
  assert.equal(
    findings.map(({ message }) => message),
    ['the rule test/rule could not be applied: more than 1000000 steps'],
  );
  assert.is(unknown, 1);
});

long(judging)('rules join relations on equality through an index', () => {
  const steps = `[${Array.from({ length: 2000 }, (_, i) => `{ id: s${i}, action: reboot, node: w1 }`).join(', ')}]`;
  const text = 'for: { a: step, b: step }\nwhen: a.id == b.id && b.id == "s7"\nsay: "{{a.id}} {{b.id}}"';
  const { findings, unknown } = judge(rule(text), world(`{ nodes: ${NODES} }`, steps));
  assert.equal([findings.map(({ message }) => message), unknown], [['s7 s7'], 0]);
});

judging('a rule condition on one row is evaluated once, not for each combination of rows', () => {
  const steps = `[${Array.from({ length: 1100 }, (_, i) => `{ id: s${i}, action: reboot, node: w1 }`).join(', ')}]`;
  const text = 'for: { a: step, b: step }\nwhen: b.id == "s1" && a.at < b.at\nsay: "{{a.id}} {{b.id}}"';
  const { findings, unknown } = judge(rule(text), world(`{ nodes: ${NODES} }`, steps));
  assert.equal([findings.map(({ message }) => message), unknown], [['s0 s1'], 0]);
});

judging('the join index keeps rows whose value is unknown', () => {
  const text =
    'for: { a: node, b: node }\nwhen: a.name == "w2" && b.cgroupVersion == a.cgroupVersion && b.count == 1\nsay: "{{a.name}} {{b.name}}"';
  const { findings } = judge(rule(text), world(`{ nodes: ${NODES} }`, '[]'));
  assert.equal(
    findings.map(({ message }) => message),
    ['w2 w2', 'missing data: cgroupVersion of 2 nodes (w1 first); needed by test/rule'],
  );
});

const KEEPS =
  'for: { balancer: balancer, stop: stop }\nwhen: stop.balancer == balancer.name && !balancer.closesOnMarkDown\nsay: "{{stop.step}} {{balancer.whenDown}}"\nblame: { balancer.closesOnMarkDown: here }';

judging('a configure step affects only later steps', () => {
  const steps =
    '[{ id: one, action: reboot, node: m-1 }, { id: set, action: configure, set: { loadBalancers/vip/serviceDownAction: reset } }, { id: two, action: reboot, node: m-2 }, { id: back, action: configure, set: { loadBalancers/vip/serviceDownAction: none } }, { id: three, action: reboot, node: m-3 }]';
  const { findings } = judge(rule(KEEPS), world(`{ nodes: ${NODES}, loadBalancers: [${F5}] }`, steps));
  assert.equal(
    findings.map(({ message, evidence }) => [message, evidence[0].place.pointer]),
    [
      ['one none', '/0/spec/loadBalancers/0/serviceDownAction'],
      ['three none', '/1/spec/steps/3/set/loadBalancers~1vip~1serviceDownAction'],
    ],
  );
});

judging('a prediction is reported once, however many phases the plan has', () => {
  const place = { file: 'case.yaml', pointer: '/1/spec/steps/0/node' };
  const held = (name: string) => ({ at: 0, event: 'x', place: { file: 'case.yaml', pointer: `/0/spec/${name}` } });
  const blocked = ['a', 'b', 'c', 'd'].map((target) =>
    impact('drain-blocked', { target, covered: true, cause: [{ at: 0, event: 'x', place }, held(target), held(`${target}-too`)] }),
  );
  const { findings } = judge(
    rule('for: { outage: outage }\nsay: "{{outage.target}}"'),
    worldOf(
      `${HEAD}kind: ClusterInventory\nspec: { nodes: ${NODES} }\n---\n${HEAD}kind: ChangePlan\nspec: { steps: [{ id: one, action: reboot, node: m-1 }, { id: set, action: configure, set: { dns/lameduck: 5s } }, { id: two, action: reboot, node: m-2 }] }\n`,
      () => blocked,
    ),
  );
  assert.equal(
    findings.map(({ message, steps }) => [message, steps]),
    [['8 budgets', ['one']]],
  );
});

judging('an upgrade affects later steps once the whole group is upgraded', () => {
  const nodes =
    '[{ name: m, count: 3, roles: [control-plane], kubeProxyVersion: v1.18.6 }, { name: w, count: 9, kubeProxyVersion: v1.18.6 }]';
  const text =
    'for: { stop: stop, client: client }\nwhen: client.component == "kube-proxy" && client.healthCheck == false\nsay: "{{stop.step}} {{client.count}}"';
  const upgraded = (target: string) =>
    judge(
      rule(text),
      world(
        `{ nodes: ${nodes}, loadBalancers: [${F5}] }`,
        `[{ id: one, action: reboot, node: m-1 }, { id: up, action: upgrade, component: kube-proxy, to: v1.30.0${target} }, { id: two, action: reboot, node: m-2 }]`,
      ),
    ).findings.map(({ message }) => message);
  assert.equal(upgraded(''), ['one 12']);
  assert.equal(upgraded(', nodes: [w]'), ['one 12', 'two 3']);
  assert.equal(upgraded(', nodes: [w-1]'), ['one 12', 'two 12']);
});

judging('the same input gives the same findings', () => {
  const given = world(`{ nodes: ${NODES}, loadBalancers: [${F5}] }`, '[{ id: one, action: reboot, node: m-1 }]');
  assert.equal(judge(rule(KEEPS), given), judge(rule(KEEPS), given));
});

judging.run();
