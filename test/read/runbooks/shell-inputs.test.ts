/** Scripts that are damaged, lack variables or use several clusters. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { outline, problemsOf } from './shell-outline.js';

const test = suite('runbooks: incomplete shell scripts');

test('reads a sourced or called script up to its syntax error', () => {
  const files = {
    settings: 'NODE=cp-1\nNODE=cp-2; }\nNODE=cp-3\n',
    'open.sh': 'kubectl cordon cp-1\nif true; then\n  kubectl drain cp-2\n',
    'left.sh': 'exit 0\n)\n',
  };
  assert.is(outline('source settings; kubectl cordon $NODE', { files }), 'cordon cp-1');
  assert.match(problemsOf('source settings; kubectl cordon $NODE', { files }), /^warning: invalid shell syntax: .* rest of this script/);
  assert.match(problemsOf('set -e; source settings; kubectl drain $NODE', { files }), /^error: the script exits here with status 2/m);
  assert.is(outline('./open.sh; kubectl cordon cp-3', { files }), 'cordon cp-1; cordon cp-3');
  assert.match(problemsOf('./open.sh', { files }), /^error: invalid shell syntax/);
  assert.is(problemsOf('./left.sh; kubectl cordon cp-3', { files }), '');
  assert.match(problemsOf('ssh cp-1 "if true; then reboot"; kubectl cordon cp-3'), /^(?:error|warning): invalid shell syntax/);
});

test('names the cause for a script that was damaged by copying', () => {
  assert.throws(() => outline('#!/bin/sh\rkubectl drain cp-1\r'), /lines end with CR alone/);
  assert.throws(() => outline('\u001B[32mkubectl drain cp-1\u001B[0m'), /terminal color codes/);
  assert.throws(() => outline('kubectl \u001B[1mdrain\u001B[0m cp-1'), /terminal color codes/);
  assert.throws(() => outline(''), /has no commands/);
  assert.is(outline('R=\u001B[31m; echo \u001B[0m; log "\u001B[1m"; kubectl drain cp-1'), 'drain cp-1');
});

test('names every missing variable in one run', () => {
  const lists = 'roll() { kubectl drain $1; }; A=$(ask a); B=$(ask b); for n in $A; do roll $n; done; for n in $B; do roll $n; done';
  assert.match(problemsOf(lists), /pass --var A=VALUE --var B=VALUE, or/);
  assert.is(outline(lists, { variables: { A: 'cp-1', B: 'cp-2' } }), 'run; run; drain cp-1; drain cp-2');
  assert.match(problemsOf(lists, { variables: { A: 'cp-1' } }), /pass --var B=VALUE, or/);
});

test('reports a second kubeconfig file, but not another way to the same cluster', () => {
  for (const script of [
    'for c in a b; do export KUBECONFIG=$c; kubectl drain cp-1; done',
    'kubectl --kubeconfig a cordon cp-1; kubectl --kubeconfig=b cordon cp-2',
    'kubectl drain cp-1; KUBECONFIG=b kubectl drain cp-2',
  ])
    assert.match(problemsOf(script), /^warning: the steps for the kubeconfig b are simulated on the same cluster/m, script);
  for (const script of [
    'export KUBECONFIG=a; kubectl drain cp-1; kubectl --kubeconfig /etc/kubernetes/admin.conf drain cp-2; kubectl --kubeconfig ./a drain cp-3',
    'export KUBECONFIG=a; kubectl drain cp-1; ssh cp-2 kubectl --kubeconfig /root/admin drain cp-2',
    'kubectl drain cp-1; export KUBECONFIG=$HOME/.kube/config; kubectl drain cp-2',
    'kubectl drain cp-1; kubectl --kubeconfig a drain cp-2; kubectl drain cp-3',
    'kubectl --kubeconfig a drain cp-1; kubectl --kubeconfig b get machines',
    'if [ -f /x ]; then KUBECONFIG=a kubectl drain cp-1; else KUBECONFIG=b kubectl drain cp-1; fi',
  ])
    assert.not.match(problemsOf(script), /same cluster/, script);
});

test.run();
