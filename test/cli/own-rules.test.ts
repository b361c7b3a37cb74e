import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem, root } from './premortem.js';

const test = suite('custom rules');

const rule = (when: string) => `severity: warning
confidence: high
for: { step: step }
when: ${when}
say: "{{step.id}} is minded"
why: Because. More.
fix: do it
sources: [https://example.org]
`;

function lint(when: string, folder: (own: string) => string) {
  const files = folderWith({ 'rules/own/hazard/rule.yaml': rule(when), 'premortem.yaml': '' });
  try {
    const config = folderWith({ 'premortem.yaml': `rules: [${folder(join(files.folder, 'rules'))}]\n` });
    try {
      return premortem([
        'lint',
        join(root, 'examples/master-reboot'),
        '--config',
        join(config.folder, 'premortem.yaml'),
        '--only',
        'own/hazard',
      ]);
    } finally {
      config.remove();
    }
  } finally {
    files.remove();
  }
}

test('custom rules load from an absolute directory path', () => {
  const { stdout } = lint(`step.action == "evict"`, (own) => own);
  assert.match(stdout, '[own/hazard]: evict-dns-master-1 is minded');
  assert.not.match(stdout, 'cannot tell');
});

test('a custom rule that does not load is reported at its line and column, also with --only', () => {
  const { stderr, status } = lint('step.acton == "evict"', (own) => own);
  assert.match(stderr, 'own/hazard/rule.yaml:4:12: step has no field "acton"; did you mean "action"?');
  assert.not.match(stderr, 'there is no rule');
  assert.is(status, 2);
});

test("the test cases of custom rules are not linted, and an evaluation error is shown at the rule's line", () => {
  const case_ = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: NAME }
spec: { nodes: [{ name: w }] }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: NAME }
spec: { steps: [{ action: reboot, node: w, mode: graceful, duration: 3m }] }
`;
  const own = folderWith({
    'premortem.yaml': 'rules: [rules]\n',
    'plan.yaml': case_.replaceAll('NAME', 'real'),
    'rules/own/hazard/rule.yaml': rule('step.nodeCount / (step.nodeCount - step.nodeCount) == 1'),
    'rules/own/hazard/bad.yaml': case_.replaceAll('NAME', 'nobodys'),
  });
  try {
    const { stdout, stderr } = premortem(['lint', '--only', 'own/hazard'], { cwd: own.folder });
    assert.match(stdout, 'real on real');
    assert.not.match(stdout, 'nobodys');
    assert.not.match(stderr, 'not read');
    assert.match(stdout, '[input/rule]: the rule own/hazard could not be applied: a division by zero');
    assert.match(stdout, ' 4 | when: step.nodeCount / (step.nodeCount - step.nodeCount) == 1');
    writeFileSync(join(own.folder, 'premortem.yaml'), 'rules: [.]\n');
    const wide = premortem(['lint'], { cwd: own.folder }).stdout;
    assert.match(wide, 'real on real', 'a plan that lies below a folder of rules is a plan all the same');
    assert.not.match(wide, 'nobodys');
  } finally {
    own.remove();
  }
});

const PLAN = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: real }
spec: { nodes: [{ name: w, count: 5 }] }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: real }
spec: { steps: [{ action: drain, nodes: [w-1, w-2], duration: 3m }] }
`;

/** What `init rule` and then `lint` print in a folder with these files beside a plan, and its configuration afterwards. */
function initRuleAndLint(files: Record<string, string>, at = '') {
  const made = folderWith({ 'plan.yaml': PLAN, ...files });
  try {
    const { stdout: told } = premortem(['init', 'rule', 'net/too-wide'], { cwd: join(made.folder, at) });
    const { stdout: found } = premortem(['lint', '-f', 'concise'], { cwd: made.folder });
    return { told, found, config: readFileSync(join(made.folder, 'premortem.yaml'), 'utf8') };
  } finally {
    made.remove();
  }
}

test('init rule adds the rules directory to the configuration and keeps the other settings', () => {
  for (const [before, after] of [
    [undefined, 'rules: [rules]\n'],
    ['failOn: error # ours\n', 'failOn: error # ours\nrules: [rules]\n'],
    ['failOn: error\n# rules: [rules]          # own\n', 'failOn: error\nrules: [rules]            # own\n'],
  ] as const) {
    const { told, found, config } = initRuleAndLint(before === undefined ? {} : { 'premortem.yaml': before });
    assert.match(told, 'added rules: [rules] to premortem.yaml');
    assert.match(found, '2 nodes are drained at once [net/too-wide]');
    assert.not.match(found, 'on case');
    assert.is(config, after);
  }
});

test('custom rules in a directory that no configuration lists are reported as not applied, and their test cases are not linted', () => {
  const { told, found, config } = initRuleAndLint({ 'premortem.yaml': 'failOn: error\n', 'sub/x.md': '' }, 'sub');
  assert.match(told, 'not enabled yet: add rules: [sub/rules] to ../premortem.yaml');
  assert.is(config, 'failOn: error\n', 'a configuration of another folder is left to its owner');
  assert.match(found, 'sub/rules/net/too-wide/rule.yaml:1:1: info the rules in sub/rules are not applied');
  assert.match(found, '(rules: [sub/rules])');
  assert.not.match(found, 'on case');
  assert.not.match(found, 'on real', 'there is one cluster');
});

test("another program's rule.yaml does not hide the inputs in its directory", () => {
  const own = folderWith({ 'alerts/rule.yaml': 'alert: Down\nexpr: up == 0\nfor: 5m\n', 'alerts/bad-cluster.yaml': PLAN });
  const { stdout } = premortem(['lint'], { cwd: own.folder });
  own.remove();
  assert.match(stdout, 'real on real');
});

test('explain refuses a rule that does not exist, and suggests a similar one', () => {
  const { stderr, status } = premortem(['explain', 'dns/no-lameduk']);
  assert.match(stderr, /there is no rule[^]*dns\/no-lameduck[^]*premortem rules lists them/);
  assert.is(status, 2);
});

test.run();
