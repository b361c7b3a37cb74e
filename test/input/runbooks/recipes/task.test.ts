import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { stepsOf } from '../helpers.js';
import { outline, problemsOf } from '../shell-outline.js';

const withTasks = (tasks, more = {}) => ({
  files: { 'Taskfile.yml': `version: '3'\ntasks:\n  drain: kubectl drain {{.NODE}}\n${tasks}\n` },
  ...more,
});

test('places a problem at its reference, or at a whole command that is written with escapes', () => {
  for (const [task, expected] of [
    ["{ vars: { A: { ref: '(.B' } }, cmd: kubectl drain cp-1 }", '(.B'],
    ["{ cmds: [{ for: { matrix: { A: { ref: '(.B' } } }, cmd: kubectl drain cp-1 }] }", '(.B'],
    ['"kubectl drain \\x24NODE"', 'kubectl drain \\x24NODE'],
  ]) {
    const options = withTasks(`  go: ${task}`);
    const [{ at }] = stepsOf('run.sh', 'task go', options).problems;
    assert.is(options.files['Taskfile.yml'].slice(at.start, at.end).replaceAll(/["']/g, ''), expected);
  }
});

test('runs commands in order and dependencies together', () => {
  const calls = "[{ for: [cp-1, cp-2], task: drain, vars: { NODE: '{{.ITEM}}' } }]";
  assert.is(outline('task go', withTasks(`  go: { cmds: ${calls} }`)), 'each cp-1,cp-2 by 1 (drain)');
  assert.is(
    outline('task go', withTasks(`  go: { deps: ${calls}, cmd: kubectl cordon cp-3 }`)),
    'each cp-1,cp-2 by 2 (drain); cordon cp-3',
  );
  assert.is(outline('task -p drain go NODE=cp-1', withTasks('  go: kubectl drain cp-2')), '(drain cp-1 | drain cp-2)');
});

test('places findings at the command in every style of scalar', () => {
  for (const scalar of [
    'kubectl drain {{.NODE}}',
    '"echo \\"a\\"; kubectl drain {{.NODE}}"',
    "'echo ''a''; kubectl drain {{.NODE}}'",
    '|\n      echo {{.TASK}}\n\n      kubectl drain {{.NODE}}\n      echo b',
    '>-\n      echo a &&\n      kubectl drain {{.NODE}}',
  ]) {
    const options = withTasks(`  go:\n    cmd: ${scalar}`);
    const [{ at, advice }] = stepsOf('run.sh', 'task go', options).problems;
    assert.is(options.files[at.file].slice(at.start, at.end), 'kubectl drain {{.NODE}}');
    assert.ok(at.start > options.files[at.file].indexOf('go:'));
    assert.match(advice, '--var NODE=VALUE');
  }
});

test('names the variable of an unknown list or value', () => {
  const tasks = `  go:
    vars: { NODES: { sh: yq .nodes cluster.yaml } }
    cmds: [{ for: { var: NODES }, task: drain, vars: { NODE: '{{.ITEM | lower}}' } }]
  needs: { requires: { vars: [HOST] }, cmd: '{{if .HOST}}kubectl drain {{.HOST}}{{end}}' }
  fails: kubectl drain {{or .HOST (fail "HOST is required")}}`;
  assert.match(problemsOf('task go', withTasks(tasks)), /error: .*--var NODES=VALUE/);
  assert.is(outline('task go', withTasks(tasks, { variables: { NODES: 'cp-1 cp-2' } })), 'each cp-1,cp-2 by 1 (drain)');
  for (const call of ['task needs', 'task fails']) {
    assert.match(problemsOf(call, withTasks(tasks)), '--var HOST=VALUE');
    assert.is(outline(call, withTasks(tasks, { variables: { HOST: 'cp-3' } })), 'drain cp-3');
  }
});

test('substitutes unknown output as one value', () => {
  const options = withTasks("  go: { vars: { ROLE: { sh: 'yq .a x; yq .b x' } }, cmd: 'echo {{.ROLE}}/a; kubectl drain cp-1' }");
  assert.is(problemsOf('task go', options), '');
});

test('applies a default to a variable that is only passed on', () => {
  const tasks = `  outer: [{ task: inner, vars: { NODE: '{{.NODE}}' } }]\n  inner: kubectl drain {{.NODE | default "cp-1"}}`;
  assert.is(outline('task outer', withTasks(tasks)), 'drain cp-1');
});

test('runs a task whose status or condition is unknown, and says so', () => {
  for (const field of ['status: [test -f /tmp/done]', 'if: test -f /tmp/due']) {
    const options = withTasks(`  go: { ${field}, cmd: kubectl drain cp-1 }`);
    assert.is(outline('task go', options), 'drain cp-1');
    assert.match(problemsOf('task go', options), /info: .*known only at run time/);
  }
  const current = withTasks("  go: { status: ['true'], cmd: kubectl drain cp-1 }");
  assert.match(problemsOf('task go', current), 'up to date');
  assert.is(outline('task --force go', current), 'drain cp-1');
});

test('treats preconditions as checks', () => {
  const options = withTasks(`  go:
    preconditions: [test -f kubeconfig, which kubectl, '[ "{{.SURE}}" = yes ]', { sh: etcdctl endpoint health --cluster }]
    cmd: kubectl drain cp-1`);
  assert.match(outline('set -e; task go SURE=yes', options), /etcd-healthy.*drain cp-1/);
  assert.match(problemsOf('task go SURE=no', options), 'error: the recipe fails here');
});

test('leaves the whole call unrecognized if a part is not understood', () => {
  for (const [call, second, reason] of [
    ['task drain absent NODE=cp-1', 'echo'],
    ['task --watch go', 'echo'],
    ['task go', '{ task: absent }', 'absent is not defined'],
    ['task go', '{ for: sources, cmd: echo }', 'loop over files'],
    ['task go', '{ cmd: echo, retries: 3 }', 'retries'],
    ['task go', `'{{template "x"}}'`, 'template'],
    ['task go', `'echo {{if eq .MODE "hard"}}; reboot{{end}}'`, '--var MODE=VALUE'],
  ]) {
    const options = withTasks(`  go: { vars: { MODE: { sh: yq .mode a.yaml } }, cmds: [kubectl drain cp-1, ${second}] }`);
    assert.equal(
      stepsOf('run.sh', call, options).steps.map(({ command }) => command),
      [call],
    );
    if (reason) assert.match(problemsOf(call, options), reason);
  }
});

test.run();
