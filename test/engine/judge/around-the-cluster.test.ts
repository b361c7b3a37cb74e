/** Rules about the labels of nodes, and the built-in rules on a network cut. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules } from './rules.js';

const test = suite('rules around the cluster');

function findingsOf(spec: object, step: object, rules = catalogueRules) {
  const inputs = Object.entries({ ClusterInventory: spec, ChangePlan: { steps: [step] } }).map(([kind, own]) =>
    parseInput({
      file: `${kind}.json`,
      text: JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'a' }, spec: own }),
    }),
  );
  return check(inputs, rules, { changes: false }).report.findings;
}

function messagesOf(nodes: object[], when: string, say: string) {
  const rule = {
    severity: 'warning',
    confidence: 'low',
    for: { n: 'node', step: 'step' },
    when,
    say,
    why: 'Why.',
    fix: 'Fix.',
    sources: ['https://example.org'],
  };
  const { rules, problems } = loadRules([{ id: 'team/rack', file: 'rule.yaml', text: JSON.stringify(rule) }]);
  assert.equal(problems, []);
  return findingsOf({ nodes }, { action: 'cordon', node: 'b-2' }, rules).map(({ message }) => message);
}

const RACKS = ['a', 'b'].map((rack) => ({ name: rack, count: 2, labels: { rack } }));

test('a rule that reads labels sees each node, and another rule sees equal nodes together', () => {
  assert.equal(messagesOf(RACKS, '"rack=b" in n.labels && n.name in step.allNodes', '{{n.name}}'), ['b-2']);
  assert.equal(messagesOf(RACKS, '"rack=a" in n.labels && n.name in step.allNodes', '{{n.name}}'), []);
  assert.equal(messagesOf(RACKS, 'n.name in step.allNodes', 'rack {{flag(n.labels, "rack")}}'), ['rack b']);
  assert.equal(messagesOf(RACKS, 'n.count > 0', '{{n.count}} nodes'), ['4 nodes']);
});

test('labels that the input does not list are unknown', () => {
  assert.match(messagesOf([{ name: 'b-2' }], '!("rack=a" in n.labels)', 'no rack').join(), /missing data: labels/);
});

const FRAGILE = {
  kubernetesVersion: 'v1.18.6',
  nodes: [{ name: 'cp', count: 3, roles: ['control-plane'], kubeletVersion: 'v1.18.6', kubeProxyVersion: 'v1.18.6', swapAtBoot: true }],
  etcd: { topology: 'stacked', version: '3.5.1' },
  loadBalancers: [
    { name: 'api', vendor: 'f5-bigip', fronts: 'kube-apiserver', members: ['cp-1', 'cp-2', 'cp-3'], serviceDownAction: 'none' },
  ],
};

test('a cut has no hazard of a boot, and leaves dead connections only if it is long', () => {
  const dead = ['balancer/keeps-dead-connections', 'kube-proxy/dead-watch', 'kubelet/dead-connection-pool'];
  const all = [...dead, 'node/swap-at-boot', 'etcd/inconsistent-revision'];
  function hazardsOf(step: object) {
    const findings = findingsOf(FRAGILE, { node: 'cp-1', ...step });
    return all.filter((id) => findings.some(({ rule }) => rule === id));
  }
  assert.equal(hazardsOf({ action: 'reboot', mode: 'abrupt', duration: '3m' }), all);
  assert.equal(hazardsOf({ action: 'disconnect', duration: '3m' }), dead);
  assert.ok(hazardsOf({ action: 'disconnect', duration: '1m' }).includes('kubelet/dead-connection-pool'));
  assert.equal(hazardsOf({ action: 'disconnect', duration: '10s' }), []);
});

test('the doubt about an unknown command or an unknown affected component names the action for a cut', () => {
  for (const more of [{}, { affects: { components: ['network'] } }]) {
    const findings = findingsOf(FRAGILE, { action: 'run', node: 'cp-1', command: './reload-switch.sh', ...more });
    assert.match(findings.find(({ rule }) => rule === 'input/plan')!.remediation!, 'action: disconnect');
  }
});

test.run();
