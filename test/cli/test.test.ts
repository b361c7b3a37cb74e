import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem, root } from './premortem.js';
import { long } from '../long.js';

const test = suite('premortem test');

const RULE = `severity: warning
confidence: high
for: { step: step }
when: step.action == "reboot"
say: "{{step.id}} reboots"
why: Because. More.
fix: do it
sources: [https://example.org]
`;
const DOCUMENT = (mark: string, action = 'reboot') => `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes: [{ name: w, kubeletVersion: v1.31.4 }]
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: case }
spec:
  steps:
    - { id: go, action: ${action}, node: w }${mark}
`;

function runRuleTests(files: Readonly<Record<string, string>>) {
  const made = folderWith({ 'premortem.yaml': '', ...files });
  try {
    return premortem(['test', 'own'], { cwd: made.folder });
  } finally {
    made.remove();
  }
}

test('runs the test cases of the rules in a directory', () => {
  const { status, stdout, stderr } = runRuleTests({
    'own/area/hazard/rule.yaml': RULE,
    'own/area/hazard/bad.yaml': DOCUMENT(' # <-'),
    'own/area/hazard/good.yaml': DOCUMENT('', 'drain'),
  });
  assert.is(stderr, '');
  assert.is(stdout, '1 rule, 2 cases: all passed\n');
  assert.is(status, 0);
});

test('a failing case is shown with carets, and with a diff of the expected and reported lines', () => {
  const { status, stdout } = runRuleTests({
    'own/area/hazard/rule.yaml': RULE,
    'own/area/hazard/bad.yaml': DOCUMENT('').replace('  steps:', '  steps: # <-'),
    'own/area/hazard/good.yaml': DOCUMENT(''),
  });
  assert.is(status, 1);
  assert.match(
    stdout,
    '--> own/area/hazard/bad.yaml:11\n  11 |   steps:\n     |   ^^^^^^\n       marked, but the rule reports nothing here',
  );
  assert.match(stdout, 'not marked, but the rule reports: go reboots');
  assert.match(stdout, '  - ' + '  11 |   steps:');
  assert.match(stdout, '  + ' + '  12 |     - { id: go, action: reboot, node: w }');
  assert.match(stdout, '1 rule, 2 cases: 2 failed');
});

test('reports a missing case, a case that lacks a fact the rule needs, and a rule that does not load', () => {
  const { status, stdout } = runRuleTests({ 'own/area/hazard/rule.yaml': RULE, 'own/area/hazard/bad.yaml': DOCUMENT(' # <-') });
  assert.is(status, 1);
  assert.match(stdout, 'the rule has no good case');
  const open = runRuleTests({
    'own/area/hazard/rule.yaml': RULE.replace('step.action == "reboot"', 'step.mode == "abrupt"'),
    'own/area/hazard/bad.yaml': DOCUMENT(' # <-'),
    'own/area/hazard/good.yaml': DOCUMENT('', 'drain'),
  });
  assert.match(open.stdout, 'the rule cannot evaluate this case: missing data: mode');
  const broken = runRuleTests({
    'own/area/hazard/rule.yaml': RULE.replace('when:', 'wen:'),
    'own/area/hazard/bad.yaml': DOCUMENT(' # <-'),
  });
  assert.is(broken.status, 2);
  assert.match(broken.stderr, 'unknown rule field "wen"');
  assert.match(broken.stdout, '0 rules, 0 cases: 1 failed; 1 rule does not load');
  const whole = runRuleTests({
    'own/area/hazard/rule.yaml': RULE.replace('when:', 'wen:'),
    'own/area/hazard/bad.yaml': DOCUMENT(' # <-'),
    'own/area/hazard/good.yaml': DOCUMENT('', 'drain'),
  });
  assert.is(whole.stdout, '0 rules, 0 cases: nothing was tested; 1 rule does not load\n');
});

test('an evaluation error is shown at its line in the rule, not in the case', () => {
  const { status, stdout } = runRuleTests({
    'own/area/hazard/rule.yaml': RULE.replace('step.action == "reboot"', 'step.atOnce / 0 == 1'),
    'own/area/hazard/bad.yaml': DOCUMENT(' # <-'),
    'own/area/hazard/good.yaml': DOCUMENT('', 'drain'),
  });
  assert.is(status, 1);
  assert.match(stdout, '--> own/area/hazard/rule.yaml:4\n   4 | when: step.atOnce / 0 == 1\n');
  assert.match(stdout, 'could not be applied: a division by zero');
});

test('a case that is a symlink out of the directory is neither read nor printed', () => {
  const made = folderWith({
    'own/area/hazard/rule.yaml': RULE,
    'own/area/hazard/bad.yaml': DOCUMENT(' # <-'),
    'secret.txt': 'token: [hidden',
  });
  try {
    symlinkSync(join(made.folder, 'secret.txt'), join(made.folder, 'own/area/hazard/good.yaml'));
    const { status, stdout, stderr } = premortem(['test', 'own'], { cwd: made.folder });
    assert.is(status, 2);
    assert.match(stderr, 'the case own/area/hazard/good.yaml is a link to a file outside own');
    assert.not.match(stdout + stderr, 'hidden');
  } finally {
    made.remove();
  }
});

test('accepts the directory of a single rule', () => {
  const { folder, remove } = folderWith({
    'own/area/hazard/rule.yaml': RULE,
    'own/area/hazard/bad.yaml': DOCUMENT(' # <-'),
    'own/area/hazard/good.yaml': DOCUMENT('', 'drain'),
  });
  try {
    const { status, stdout, stderr } = premortem(['test', 'own/area/hazard'], { cwd: folder });
    assert.is(stderr, '');
    assert.match(stdout, '1 rule, 2 cases: all passed');
    assert.is(status, 0);
  } finally {
    remove();
  }
});

test('suggests the right directory if the argument is one level above the rule areas', () => {
  const { status, stderr } = runRuleTests({ 'own/rules/area/hazard/rule.yaml': RULE, 'own/rules/area/hazard/bad.yaml': DOCUMENT(' # <-') });
  assert.is(status, 2);
  assert.match(stderr, 'invalid rule id "rules/area/hazard": pass the folder rules, which contains area/hazard');
});

test('explain shows a custom rule with its own cases, and init rejects the name of a built-in rule', () => {
  const { folder, remove } = folderWith({
    'premortem.yaml': 'rules: [own]\n',
    'own/area/hazard/rule.yaml': RULE,
    'own/area/hazard/bad.yaml': DOCUMENT(' # <-'),
    'own/area/hazard/good.yaml': DOCUMENT('', 'drain'),
  });
  try {
    const { stdout } = premortem(['explain', 'area/hazard'], { cwd: folder });
    assert.match(stdout, 'BAD (bad.yaml)');
    assert.match(stdout, '  12 |     - { id: go, action: reboot, node: w }\n     |                 ^^^^^^^^^^^^^^');
    assert.match(stdout, 'BETTER (good.yaml)');
    const taken = premortem(['init', 'rule', 'dns/no-lameduck'], { cwd: folder });
    assert.is(taken.status, 2);
    assert.match(taken.stderr, 'a built-in rule dns/no-lameduck already exists');
  } finally {
    remove();
  }
});

test('a case can assert the start and duration of an impact', () => {
  const { stdout: all } = premortem(['test', '--only', 'outage/dns-resolution']);
  assert.match(all, 'all passed');
  const inventory = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes:
    - { name: m-1, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: w, count: 3, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: case }
spec:
  steps:
    - { id: first, action: wait, duration: 2m }
    - { id: go, action: reboot, node: m-1, mode: graceful, duration: 4m } # <-
`;
  const files = (time: string) => ({
    'own/area/hazard/rule.yaml': RULE,
    'own/area/hazard/bad.yaml': `${time}\n${inventory}`,
    'own/area/hazard/good.yaml': DOCUMENT('', 'drain'),
  });
  assert.match(runRuleTests(files('# at 2m: api-unavailable, 1m to 10m')).stdout, 'all passed');
  assert.match(runRuleTests(files('# at 3m: api-unavailable')).stdout, 'no api-unavailable begins then; one begins at 2m');
  assert.match(runRuleTests(files('# at 2m: api-unavailable, 30m to 40m')).stdout, 'it lasts ');
  assert.match(runRuleTests(files('# at 2m: dns-resolution')).stdout, 'no dns-resolution is predicted');
  const oldVersions = inventory.replace(
    'w, count: 3, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4',
    'w, count: 3, kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6',
  );
  const balanced = oldVersions
    .replace(
      '---',
      '  loadBalancers: [{ name: vip, vendor: f5-bigip, fronts: kube-apiserver, members: [m-1, m-2], serviceDownAction: none, tcp: { idleTimeout: indefinite } }]\n---',
    )
    .replace(
      '    - { name: w,',
      '    - { name: m-2, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }\n    - { name: w,',
    )
    .replace('mode: graceful', 'mode: abrupt');
  const stale = (time: string) => runRuleTests({ ...files(time), 'own/area/hazard/bad.yaml': `${time}\n${balanced}` }).stdout;
  assert.match(stale('# at 2m: service-routing-stale, w-3'), 'all passed');
  assert.match(stale('# at 2m: service-routing-stale, w-*'), 'all passed');
  assert.match(stale('# at 2m: service-routing-stale, w-4'), 'does not affect w-4', 'the group has three');
  assert.match(stale('# at 2m: service-routing-stale, *-*3*'), 'all passed');
  assert.match(stale(`# at 2m: service-routing-stale, ${'*w'.repeat(40)}`), 'does not affect', 'and does not take long');
  assert.match(
    stale('# at 2m: service-routing-stael'),
    'there is no impact "service-routing-stael"; did you mean "service-routing-stale"?',
  );
  assert.match(stale('# at 2m: service-routing-stale, w-1, 20m to 40m'), 'all passed');
  assert.match(stale('# at 2m: service-routing-stale, m-2, 20m to 40m'), 'it lasts ', 'its kube-proxy is another version');
  assert.match(runRuleTests(files('# at noon: x')).stdout, 'expected a comment such as: # at 9m10s: dns-resolution, worker-*, 26m to 30m');
});

test("adjacent intervals count as one outage in a case's duration assertion, as in lint", () => {
  const example = (name: string) => readFileSync(join(root, 'examples/master-reboot', name), 'utf8');
  const outputFor = (time: string) =>
    runRuleTests({
      'own/area/hazard/rule.yaml': RULE,
      'own/area/hazard/bad.yaml': `# at ${time}\n${example('inventory.yaml')}\n---\n${example('plan.yaml')}`,
    }).stdout;
  assert.not.match(outputFor('3m5s: dns-resolution, worker-*, 20m to 35m'), 'it lasts');
  assert.not.match(outputFor('3m5s: dns-resolution, worker-*, 3m20s'), 'it lasts', 'its first interval can be named too');
  assert.match(outputFor('3m5s: dns-resolution, worker-*, 50m'), 'it lasts');
});

test('a rule from init rule loads and passes its cases, and existing files are kept', () => {
  const made = folderWith({ 'premortem.yaml': 'rules: [own]\n' });
  try {
    const first = premortem(['init', 'rule', 'net/too-wide'], { cwd: made.folder });
    assert.match(first.stdout, 'wrote own/net/too-wide/rule.yaml');
    assert.match(premortem(['test', 'own'], { cwd: made.folder }).stdout, '1 rule, 2 cases: all passed');
    assert.match(premortem(['init', 'rule', 'net/too-wide'], { cwd: made.folder }).stdout, 'kept  own/net/too-wide/rule.yaml');
    const wrong = premortem(['init', 'rule', 'Too Wide'], { cwd: made.folder });
    assert.is(wrong.status, 2);
    assert.match(wrong.stderr, 'area/hazard');
  } finally {
    made.remove();
  }
});

test('lint --stats reports the cost of each rule separately from the findings', () => {
  const { stdout, stderr } = premortem(['lint', join(root, 'examples/master-reboot'), '--stats']);
  assert.match(stderr, /rule\s+steps\s+ms/);
  assert.match(stderr, 'kube-proxy/dead-watch');
  assert.not.match(stdout, /steps\s+ms/);
});

long(test)('lint --verbose ends with the number of checked rules and the commands that collect missing data', () => {
  const { stdout } = premortem(['lint', '--verbose', join(root, 'examples/master-reboot')]);
  assert.match(stdout, /\d+ rules: \d+ checked, \d+ need more data/);
  assert.match(stdout, '$ kubectl get ');
});

long(test)('a misspelt effect is a warning at its line, and the rule still applies', () => {
  for (const search of [
    '"back-up-etcd" in step.effectsBefore',
    'step.effectsBefore.exists(e, "back-up-etcd" == e)',
    'step.effectsBefore.exists(e, e in ["replaces-ca", "back-up-etcd"])',
    '["back-up-etcd"].all(e, e in step.effectsBefore)',
  ])
    for (const [effect, count] of [
      ['back-up-etcd', 1],
      ['backs-up-etcd', 0],
    ]) {
      const rule = RULE.replace('"reboot"', `$& && !(${search.replace('back-up-etcd', effect)})`);
      const { folder, remove } = folderWith({
        'premortem.yaml': 'rules: [own]',
        'own/area/hazard/rule.yaml': rule,
        'plan.yaml': DOCUMENT(''),
      });
      const { status, stdout } = premortem(['lint', 'plan.yaml', '-f', 'concise'], { cwd: folder });
      remove();
      const warnings = stdout.match(
        /rule\.yaml:4:\d+: warning.*step\.effectsBefore never has "back-up-etcd"; did you mean "backs-up-etcd"/g,
      );
      assert.equal([status, warnings?.length ?? 0, stdout.includes('go reboots')], [1, count, true], stdout);
    }
});

test('the cases of a rule with a misspelt effect pass with a warning', () => {
  const { status, stderr } = runRuleTests({
    'own/area/hazard/rule.yaml': RULE.replace('"reboot"', '$& || "request-reboot" in step.effects'),
    'own/area/hazard/bad.yaml': DOCUMENT(' # <-'),
    'own/area/hazard/good.yaml': DOCUMENT('', 'drain'),
  });
  assert.is(status, 0);
  assert.match(stderr, 'rule.yaml:4:7: warning: step.effects never has "request-reboot"');
});

test.run();
