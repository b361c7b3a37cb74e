import * as fc from 'fast-check';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { propertyTests } from '../../property.js';
import { cluster, runbook, stepsOf } from './helpers.js';
import { outline, problemsOf } from './shell-outline.js';
import { longExcept } from '../../long.js';

const test = suite('runbooks: limits of shell scripts');
const property = propertyTests(test);

for (const [name, script, message] of [
  ['invalid syntax', 'if true; then reboot', /invalid shell syntax/],
  ['an endless loop', 'while :; do :; done', /10000 iterations/],
  ['a long sequence', 'echo {1..999999999}', /10000 items/],
  ['nested loops', 'for a in {1..9999}; do for b in {1..9999}; do :; done; done', /500000 operations/],
  ['recursion', 'f() { f | f & }; f', /40 levels/],
  ['a script that sources itself', '. run.sh', /40 levels/],
  ['a doubling string', 'a=x; while :; do a=$a$a; done', /grows beyond|operations/],
  ['deep syntax', `${'( '.repeat(5000)}:${' )'.repeat(5000)}`, /nest/],
  ['a large file', '#'.repeat(1_000_001), /1000000 characters/],
  ['too many steps', 'for i in {1..5001}; do kubectl cordon cp-1; done', /5000 steps/],
] as const)
  longExcept(test, ['invalid syntax', 'a long sequence', 'recursion', 'a script that', 'deep syntax', 'a large file'])(
    `refuses ${name}`,
    () => assert.throws(() => stepsOf('run.sh', script), message),
  );

test('a loop that cannot end lasts as long as its timeout, and a wait that may time out lets the script go on', () => {
  const looping = (command: string) => outline(`timeout 2m bash -c "while ${command}; do sleep 3; done"\nkubectl cordon worker-1`);
  assert.is(looping('kubectl get node worker-1 >/dev/null'), 'wait 120s; cordon worker-1');
  assert.not.match(looping('kubectl get node worker-1 | grep -q v1.34'), '120s');
  const limitOf = (end: string) =>
    stepsOf('run.sh', `set -e\ntimeout 40 kubectl wait --for=condition=Ready node/worker-1 --timeout=1h${end}`).steps[0].continueAfter;
  assert.equal([limitOf(''), limitOf(' || true')], [undefined, '40s']);
});

test('an unknown line in a loop is reported once', () => {
  const { findings } = read([
    runbook('run.sh', 'for n in 1 2 3; do kubectl cordon worker-$n; ./tool.sh upgrade-node --only $n; done'),
    cluster,
  ]);
  assert.is(findings.filter(({ message }) => message.includes('is not simulated')).length, 1);
});

test('a pattern that would backtrack for long is unknown', () => {
  for (const condition of ['=~ ^(a+)+b$', '== *a*a*a*a*a*a*a*a*a*a*b'])
    assert.match(problemsOf(`[[ ${'a'.repeat(80)} ${condition} ]] && kubectl drain cp-1`), 'known only at run time');
});

const word = fc.constantFrom(
  ...`cp-1 $a "$@" \${a[@]} \${a#*} \${a//x/$a} \${!a} \${a:1:-1} $((a/0)) {1..3} -n -P2 -I{} {} -c - -- '' '(' '[' '{print}' .items[] s/a/b/ -ojson
    -ojsonpath={range reboot constructor __proto__ 0 -1 1e99 a=1 <<<x >f <f ::: EXIT %s \uFDD0 重启`.split(/\s+/),
);
const program = fc.constantFrom(
  ...`ssh,ssh cp-1,sudo,kubectl drain,kubectl get nodes,kubectl get po -A,sleep,echo,printf,read,mapfile,getopts,wait,jobs,shift,set,set -e,unset,local,declare -A,let,test,break,continue,return,exit,eval,trap,alias,f,sh,.,cd,seq,xargs,parallel,pdsh -w,shutdown -r,systemd-run,scp,tee,ansible-inventory --list -i,kubectl cordon -l,awk,jq,sed,grep,cut -f,tr,head,a=x,a+=(y),$a`.split(
    ',',
  ),
);
const simple = fc.tuple(program, fc.array(word, { maxLength: 3 })).map((parts) => parts.flat().join(' '));
const FORMS =
  'A; B,A && B,A || B,A | B,{ A; } & B,( A ); B,a=$( A ); B,f() { A; }; B,if A; then B; fi,for a in 1 2; do A; B; done,until A; do B; break; done,case $a in x) A;; *) B;; esac'.split(
    ',',
  );
const script = (depth) =>
  depth === 0
    ? simple
    : fc
        .tuple(fc.constantFrom(...FORMS), script(depth - 1), script(depth - 1))
        .map(([form, a, b]) => form.replaceAll(/[AB]/g, (slot) => (slot === 'A' ? a : b)));
const damaged = fc
  .tuple(script(2), fc.nat(80), fc.string({ maxLength: 3 }))
  .map(([text, at, noise]) => text.slice(0, at) + noise + text.slice(at + 1));

property('any script gives steps, an error or the note that it changes nothing, with locations inside the file', async ({ forAll }) => {
  await forAll(fc.oneof(script(1), script(3), damaged), { seed: 25, cases: 300, inCi: 75, minChecked: 75 }, (text: string, checked) => {
    const { pairs, findings, sources } = read([runbook('run.sh', text), cluster]);
    assert.ok(
      pairs[0]?.plan.steps.length || findings.some(({ severity, message }) => severity === 'error' || message.startsWith('no step of')),
    );
    for (const { place } of findings.flatMap(({ evidence }) => evidence)) {
      const source = sources.get(place.file);
      assert.ok(source.locate(place.pointer).end <= source.text.length);
    }
    if (pairs[0]?.plan.steps.length) checked();
  });
});

const LANGUAGES = {
  jq: `. .items [] [0] .a | , ( ) [ ] { } a: "x" "\\(.)" if then else end as $x + - // select( map( sort_by( keys add first( sub( ; 1 null`,
  yq: '. .items [] | select( keys ( ) == env(a) length',
  awk: '{ } ( ) [ ] ; , $1 $0 a a[ = += ++ if else for while in print printf split( sub( /a/ "%s" BEGIN END exit next 1 ~ ? :',
  sed: '1 $ , /a/ ! d p s/a/&/ s|(|| g ; \\',
  'kubectl get no -o go-template --template':
    '{{range~.items}} {{range~$k,$v:=.}} {{if~.a}} {{with~.spec}} {{else}} {{else~if~1}} {{end}} {{ }} . $ index eq len ( ) | "a" 0 {{.}}',
};

property('any program for a text filter gives output or an unknown value', async ({ forAll }) => {
  for (const [command, vocabulary] of Object.entries(LANGUAGES)) {
    const programs = fc.array(fc.constantFrom(...vocabulary.split(' ')), { maxLength: 9 });
    await forAll(programs, { seed: 25, cases: 60, inCi: 15 }, (tokens, checked) => {
      const text = `kubectl get no cp-1 cp-2 -o json | ${command} '${tokens
        .join(' ')
        .replaceAll('~.', ' .')
        .replaceAll(/~(?=\S)/g, ' ')}'`;
      read([runbook('run.sh', text), cluster]);
      checked();
    });
  }
});

test('an endless awk loop is refused', () => {
  assert.throws(() => stepsOf('run.sh', "echo | awk '{ while (1) s = s s 1 }'"), /500000 operations/);
});

test.run();
