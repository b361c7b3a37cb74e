import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { stepsOf } from '../helpers.js';
import { outline, problemsOf } from '../shell-outline.js';

const withJustfile = (justfile, more = {}) => ({ files: { justfile }, ...more });
const DRAIN = 'drain node:\n  kubectl drain {{ node }}\n';

test('runs recipe dependencies in order, or together with [parallel]', () => {
  const both = `${DRAIN}both: (drain "cp-1") (drain "cp-2")\n`;
  assert.is(outline('just both', withJustfile(both)), 'each cp-1,cp-2 by 1 (drain)');
  assert.is(outline('just both', withJustfile(both.replace('both', '[parallel]\nboth'))), 'each cp-1,cp-2 by 2 (drain)');
});

test('places a finding at the command in the recipe, and names the variable', () => {
  const justfile = 'node := `yq .first nodes.yaml`\ngo:\n  #!/bin/bash\n  echo {{ "a" }}\n\n  kubectl drain {{ node }} --force\n';
  const [{ at, severity, advice }] = stepsOf('run.sh', 'just go', withJustfile(justfile)).problems;
  assert.equal([at.file, justfile.slice(at.start, at.end), severity], ['justfile', 'kubectl drain {{ node }} --force', 'error']);
  assert.match(advice, '--var node=VALUE');
  assert.is(outline('just go', withJustfile(justfile, { variables: { node: 'cp-2' } })), 'drain cp-2');
  assert.is(outline('just node=cp-3 go', withJustfile(justfile, { variables: { node: 'cp-2' } })), 'drain cp-3');
});

test('suggests --var names for unknown arguments, environment variables and command output', () => {
  assert.match(problemsOf('just drain "$TARGET"', withJustfile(DRAIN)), '--var TARGET=VALUE');
  assert.match(problemsOf('just go', withJustfile(`go: (drain uppercase(env("HOST")))\n${DRAIN}`)), '--var HOST=VALUE');
  const inline = '\ngo:\n  kubectl drain "$(yq .first nodes.yaml)"\n';
  assert.match(problemsOf('just go', withJustfile(inline)), '--var OUTPUT_3=VALUE');
  assert.is(outline('just go', withJustfile(inline, { variables: { OUTPUT_3: 'cp-1' } })), 'drain cp-1');
});

test('evaluates recipe_name() of just 1.53, paths in the home directory and error()', () => {
  assert.is(outline('just cp-2', withJustfile('cp-2:\n  kubectl drain {{ recipe_name() }}\n')), 'drain cp-2');
  assert.is(outline('just go', withJustfile('go:\n  ssh -i {{ home_dir() }}/key cp-1 kubectl drain cp-2\n')), 'drain cp-2');
  assert.match(problemsOf('just go', withJustfile('go:\n  kubectl drain {{ error("no node") }}\n')), 'just stops with this error');
});

test('evaluates backticks from the inventory', () => {
  const justfile = 'nodes := `kubectl get nodes -l pool=a -o name | xargs`\ngo:\n  for n in {{ nodes }}; do kubectl drain $n; done\n';
  assert.is(outline('just go', withJustfile(justfile)), 'each worker-1,worker-2 by 1 (drain)');
});

test('finds the justfile from a document in another folder', () => {
  const files = { justfile: DRAIN, 'talos/justfile': 'drain node:\n  kubectl cordon {{ node }}\n' };
  const actionOf = (commands) => stepsOf('docs/upgrade.md', `\`\`\`sh\n${commands}\n\`\`\`\n`, { files }).steps[0].action;
  assert.is(actionOf('just drain cp-1'), 'drain');
  assert.is(actionOf('cd ~/cluster\njust drain cp-1'), 'drain');
  assert.is(actionOf('cd talos\njust drain cp-1'), 'cordon');
});

test('in a document, the operator is assumed to wait only for a reboot at the end of a just call', () => {
  const files = { justfile: 'one:\n  ssh cp-1 reboot\ntwo: one\n  ssh cp-2 reboot\n' };
  const waits = (call) => stepsOf('a.md', `\`\`\`sh\n${call}\n\`\`\`\n`, { files }).steps.map((step) => !step.async);
  assert.equal(waits('just two'), [false, true]);
  assert.is(outline('just one', { files }), 'reboot& cp-1');
});

test('counts a health check only if its failure stops the runbook', () => {
  const check = (prefix) => withJustfile(`check:\n  ${prefix}etcdctl endpoint health --cluster\n`);
  const limitOf = (script, files) =>
    stepsOf('run.sh', script, files).steps.find(({ gate }) => [gate].flat().includes('etcd-healthy')).continueAfter;
  assert.is(limitOf('set -e; just check', check('')), undefined);
  assert.is(limitOf('set -e; just check', check('-')), '0s');
  assert.is(limitOf('just check', check('')), '0s');
});

test('a loop that polls a recipe is a gate', () => {
  const justfile = 'ready node:\n  kubectl get node {{ node }} | grep -w Ready\n  echo ready\n';
  assert.match(outline('until just ready cp-1; do sleep 5; done', withJustfile(justfile)), 'node-ready');
});

test('reports a recipe that is certain to fail', () => {
  const options = withJustfile('go sure="no":\n  [ {{ sure }} = yes ] || exit 1\n  kubectl drain cp-1\n');
  for (const call of ['just go', 'just go && echo done']) assert.match(problemsOf(call, options), 'error: the recipe fails here');
  assert.is(outline('just go yes', options), 'drain cp-1');
});

test("does not assume that a recipe's output is empty if another branch prints something", () => {
  const justfile = `role:\n  if [ -f /tmp/a ]; then echo worker; exit 0; fi; exit 1
go:\n  [ -n "$(just role)" ] || exit 1\n  kubectl drain cp-1\n`;
  assert.is(outline('just go', withJustfile(justfile)), 'drain cp-1');
});

test('keeps a background job of a dependency running', () => {
  const justfile = `${DRAIN}start:\n  kubectl drain cp-1 &\ngo: start (drain "cp-2")\n`;
  assert.is(outline('just go', withJustfile(justfile)), '(drain cp-1 | drain cp-2)');
});

test('applies premortem: comments, and runs nothing for a listing or a dry run', () => {
  const options = withJustfile('go:\n  # premortem: { action: drain, node: cp-1 }\n  ./evacuate\n  ./notify # premortem: skip\n');
  assert.is(outline('just go; just --list; just --dry-run go', options), 'drain cp-1');
});

test('leaves the whole call unrecognized if a part is not understood', () => {
  const first = 'first:\n  kubectl drain cp-1\n';
  for (const [call, rest, reason] of [
    ['just first absent', ''],
    ['just --choose first', ''],
    ['just go', 'go: first\n  #!/usr/bin/env python3\n  print(1)\n', 'not run by a POSIX shell'],
    ['just go', 'go: first absent\n', 'absent is not defined'],
    ['just go', 'go node: first\n', 'node is missing'],
    ['just go', 'go: first\n  echo "\n', 'invalid shell syntax'],
    ['just go', '[cache]\ngo: first\n', 'attribute cache'],
    ['just first', 'set lists\n', 'setting'],
    ['just first', 'import "absent.just"\n', 'not in the repository'],
    ['just go', 'go: first\n  echo {{ if env("MODE") == "hard" { "; reboot" } else { "" } }}\n', '--var MODE=VALUE'],
  ]) {
    const options = withJustfile(first + rest);
    assert.equal(
      stepsOf('run.sh', call, options).steps.map(({ command }) => command),
      [call],
    );
    if (reason) assert.match(problemsOf(call, options), reason);
  }
});

test.run();
