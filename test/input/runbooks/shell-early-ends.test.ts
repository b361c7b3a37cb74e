/** Scripts that Bash ends early. It runs them with functions in place of kubectl and ssh. */
import { spawnSync } from 'node:child_process';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../../requires.js';
import { CAREFUL } from './careful-runbooks.js';
import { outline, problemsOf } from './shell-outline.js';

const test = suite('runbooks: scripts that end early');

/** Like the real ssh, it reads all of its input unless it is given -n. */
const STUBS = 'kubectl() { echo "cordoned $2" >&9; }; ssh() { [ "$1" = -n ] || cat >/dev/null; }; exec 9>&1 >/dev/null';
const LAST = 'kubectl cordon cp-3';
const loop = (body, input = `<<< $'cp-1\\ncp-2'`) => `while read -r n; do ${body}; kubectl cordon $n; done ${input}`;

/** Each with the problem that it gives, if any. */
const SCRIPTS = [
  [loop('ssh $n uptime'), /^warning: ssh consumes the input of its loop, so the remaining line is not reached \(write ssh -n/],
  [loop('up=$(ssh $n uptime)'), /ssh consumes/],
  [loop('ssh $n uptime | grep -c up'), /ssh consumes/],
  [`f() { ssh $1 uptime; }; printf '%s\\n' cp-1 cp-2 | ${loop('f $n', '')}`, /ssh consumes/],
  [loop('ssh -n $n uptime')],
  [loop('ssh $n uptime < /dev/null')],
  [loop('echo a | ssh $n cat')],
  [loop('ssh $n uptime', `3<<< $'cp-1\\ncp-2'`).replace('-r', '-ru3')],
  [
    'set -e; n=0; kubectl cordon cp-1; ((n++))',
    /exits here because an arithmetic command whose value is 0 fails under set -e, so the rest is not reached/,
  ],
  ['set -e; n=0; let n++', /arithmetic command/],
  ['set -e; n=1; ((n++)); n=0; ((++n)); ((n--)); ((n++)) || true; if ((0)); then :; fi; n=$((n - 1))'],
  ['n=0; ((n++))'],
  ['set -e; f() { ((0)); kubectl cordon cp-1; }; f || true; x=$(f)'],
  ['set -e; n=0; echo cp-1 | while read -r h; do ((n++)); kubectl cordon $h; done', /the script exits here because an arithmetic/],
  ['set -u; node=cp-1; echo $nod', /nod is not set under set -u.*--var nod=VALUE/],
  ['set -o nounset; f() { local a=$2; }; f a', /\$2 is not set under set -u/],
  ['set -u; ((count++))', /count is not set/],
  ['set -u; a=(); echo ${b:-} ${c-} "$@" "${a[@]}" $HOME; set +u; echo $d'],
  ['set -u; x=$(echo $gone)', /the shell exits here because gone is not set/],
  ['set -eo pipefail; echo a | grep b | wc -l', /a command of this pipeline fails under set -e and pipefail/],
  ['set -eo pipefail; yes | head -1', /pipefail/],
  ['set -e; echo a | grep b', /this pipeline fails under set -e/],
  ['set -e; echo a | grep b | wc -l; ! echo a | grep b'],
  ['cat <<END\na\n  END', /here-document is never closed, so the rest of the script is its text and is not reached/],
  ['cat <<-END\na\n\tEND'],
];

const hasBash = spawnSync('bash', ['-c', '((BASH_VERSINFO[0] >= 5))']).status === 0;

requires(
  test,
  'Bash 5',
  hasBash,
)('a script that ends early reaches the same nodes as in Bash', () => {
  for (const [script] of SCRIPTS) {
    const text = `${script}\n${LAST}\n`;
    const { stdout } = spawnSync('bash', ['-c', `${STUBS}\n${text}`], {
      encoding: 'utf8',
      input: '',
      env: { PATH: process.env.PATH, HOME: '/' },
    });
    assert.equal(outline(text).match(/cp-\d/g), stdout.match(/cp-\d/g), text);
  }
});

test('explains why the rest of a script is not reached', () => {
  for (const [script, expected = /^$/] of SCRIPTS) assert.match(problemsOf(`${script}\n${LAST}\n`), expected, script);
});

test('an early exit that skips a disruptive command is an error', () => {
  for (const script of [
    loop('ssh $n reboot'),
    'cat <<END\n END\nssh cp-1 reboot',
    'set -e; ((0)); ssh cp-1 reboot',
    `ssh cp-1 "bash -ec '((0)); reboot'"`,
  ])
    assert.match(problemsOf(script), /^error: .*not reached/, script);
});

test('set -u does not end the script if the variable may be set', () => {
  for (const script of ['. /etc/os-release; echo $id', 'echo $REGION', 'if ./check; then a=1; else kubectl cordon cp-1; fi; echo $a'])
    assert.match(outline(`set -u; ${script}; ${LAST}`), /cp-3$/, script);
});

test('waiting for a Job that fails until its node has rebooted is a gate', () => {
  const script = CAREFUL['job.sh'];
  assert.match(outline(script), /drain; reboot \[node-ready/);
  assert.match(outline(script.replace(/until .*/, 'kubectl wait --for=condition=complete job/boot-$n')), /drain; reboot \[node-ready/);
  assert.match(outline(script.replace('; exit 1', '')), /drain; reboot&/);
});

test.run();
