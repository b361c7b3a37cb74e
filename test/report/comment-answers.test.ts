/** A comment that answers a question speaks for the asked command alone, and does not change what Bash runs. */
import { spawnSync } from 'node:child_process';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { withInsertion } from '../../src/model/question.js';
import { DRAIN, type Files, imported, lint, loop, PAUSE, READY, REBOOT, UNCORDON } from '../advice/mistakes/cluster.js';
import { longExcept } from '../long.js';

const test = suite('comments as answers');

const report = (files: Files) => lint(files, '--no-mitigations');
const answered = (files: Files, { insert }) => ({ ...files, [insert.file]: withInsertion(files[insert.file] ?? '', insert) });
const questionAbout = (files: Files, text: string) => report(files).questions.find((one) => one.text.includes(text));
const countQuestions = (files: Files): number => report(files).questions?.length ?? 0;

const script = (...body: string[]): Files => ({ 'p.sh': loop('cp-1 cp-2', ...body) });
const drained = (...body: string[]): Files => script(DRAIN, ...body, UNCORDON);
const CORDON = ['kubectl cordon w-4', 'kubectl uncordon w-4'];
const prompted = (...lines: string[]): Files => ({
  'p.md': ['# Patch', '', '```console', `$ ${CORDON[0]}`, 'node/w-4 cordoned', ...lines, `$ ${CORDON[1]}`, '```', ''].join('\n'),
});
const table = (command: string): Files => {
  const rows = [`\`${CORDON[0]}\``, command, `\`${CORDON[1]}\``].map((cell, index) => `| ${index + 1} | w-4 | ${cell} |`);
  return { 'p.md': ['| Step | Node | Command |', '|---|---|---|', ...rows, ''].join('\n') };
};

/** Bash runs the script with stand-ins that print their calls. Those named in `failing` fail once. */
function callsOf(text: string, failing: string): string {
  const names = 'kubectl ssh sleep read tee ./job ./other ./ok'.split(' ');
  const standIn = (name: string) => `function ${name} { echo "${name} $*" >&3; [[ ${name} != "$failing" ]] || { failing=; return 1; }; }`;
  const preamble = ['exec 3>&1', `failing=${failing}`, ...names.map(standIn)].join('\n');
  assert.is(spawnSync('bash', ['-n'], { input: text }).status, 0);
  const { stdout, status } = spawnSync('bash', ['-c', `${preamble}\n${text}`], { encoding: 'utf8' });
  // The commands of a pipeline run at the same time.
  return `${status}\n${stdout.split('\n').sort().join('\n')}`;
}

function assertSameCalls(before: Files, after: Files): void {
  if (before['p.sh'] === undefined) return;
  for (const failing of ['', './job', './ok', 'kubectl']) assert.is(callsOf(after['p.sh'], failing), callsOf(before['p.sh'], failing));
}

/** The simulated steps, without what `changes nothing` declares and without the list of doubts. */
const stepsOf = (files: Files): string[] =>
  imported(files)
    .split('unresolved:')[0]
    .split('\n')
    .filter((line) => !/^\s*(?:#|affects: \{\}|duration: 1s|$)/.test(line));

const WITH_EFFECT: Record<string, Files> = {
  'before a reboot': drained(`./job "$node" && ${REBOOT}`, PAUSE, READY),
  'after a drain whose failure does not stop the script': script(`${DRAIN} && ./job`, REBOOT, PAUSE, READY, UNCORDON),
  'first in a list': drained(`./job; ${REBOOT}`, PAUSE, READY),
  'last in a list': drained('cd /tmp; ./job'),
  'within a list': drained('echo a; ./job "$node"; ./other'),
  'in a pipeline': drained('./job | tee /tmp/log'),
  'before a known function': drained('die() { echo "$1"; exit 1; }', './job || die failed'),
  'as a condition on one line': script(`if ./job "$node"; then ${DRAIN}; ${UNCORDON}; fi`),
  'as the condition of a block': script('if ./job "$node"; then', DRAIN, './other', UNCORDON, 'fi'),
  'as the condition of a loop': script('while ./job "$node"; do', DRAIN, UNCORDON, 'break', 'done'),
  'in one of two branches': drained('if [ "$node" = cp-1 ]; then ./job; else ./other; fi'),
  'in a loop on one line': drained('for one in w-3 w-4; do ./job "$one"; kubectl cordon "$one"; done'),
  'in a case': drained('case $node in cp-*) ./job ;; esac'),
  'after a prompt': prompted('$ ./job w-4', 'done'),
  'after the prompt of a host, before a reboot': prompted('root@w-4:~# ./job; reboot'),
  'with a placeholder and a comment': prompted('$ ./job <ticket> # as agreed'),
  'in a table': table('`./job`'),
  'in a cell without code': table('./job --all'),
  'in a cell, before a reboot': table('`./job && sudo reboot`'),
  'in a cell, in a pipeline': table('`./job \\| tee /tmp/log`'),
};

for (const [name, files] of Object.entries(WITH_EFFECT))
  longExcept(test, ['with a placeholder'])(`an unknown command ${name} is answered, and all else stays`, () => {
    const { questions } = report(files);
    const { answers, question: asked } = questions.find(({ question }) => question.startsWith('What does it change?'));
    // A drain under the command's condition is a second doubt on the same line, which no comment about the command settles.
    const remaining = questions.length - (asked.includes('This condition') ? 0 : 1);
    const nothing = answered(
      files,
      answers.find(({ kind }) => kind === 'nothing'),
    );
    assert.is(countQuestions(nothing), remaining);
    assert.equal(stepsOf(nothing), stepsOf(files));
    for (const answer of answers) assertSameCalls(files, answered(files, answer));
    const stops = answers.find(({ kind }) => kind === 'stops');
    if (stops) assert.is.not(report(answered(files, stops)).status, 2);
    if (stops) assert.is(countQuestions(answered(files, stops)), remaining);
  });

for (const [cell, command] of [
  ['`./job && sudo reboot`', './job && sudo reboot'],
  ['./job --all', './job --all'],
])
  test(`a question about the cell ${cell} shows its whole command, and no rest of the row is asked about`, () => {
    const texts = report(table(cell)).questions.map(({ text }) => text);
    assert.equal(texts, [command]);
  });

test('in a loop on one line, what stops is named by the variable of that loop', () => {
  const files = drained('for one in w-1 w-2; do ./job "$one"; done');
  const answer = questionAbout(files, './job').answers.find((one) => one.answer === 'stops $one');
  assert.match(imported(answered(files, answer)), /affects: \{ nodes: \[w-1\] \}[^]*affects: \{ nodes: \[w-2\] \}/);
});

const POLL = 'until ./ok; do sleep 5; done';
for (const [name, files] of Object.entries({
  'a poll between other commands': script(`${DRAIN}; ${REBOOT}; ${POLL}; ${UNCORDON}`),
  'a prompt after a reboot': drained(`${REBOOT}; read -rp "Go on? " _`),
  'a poll after a prompt': prompted('$ ssh w-4 sudo reboot', `$ ${POLL}`),
  'a poll in a table': table(`\`${POLL}\``),
}))
  longExcept(test, ['a poll in'])(`${name} is answered, and no other step is replaced`, () => {
    const [{ answers }, ...others] = report(files).questions;
    const after = answered(
      files,
      answers.find(({ kind }) => kind === 'waits'),
    );
    const changesOf = (some: Files) =>
      report(some).timelines[0].steps.flatMap(({ action }) => (/^(?:gate|wait|run)$/.test(action) ? [] : action));
    assert.is(countQuestions(after), others.length);
    // Without the wait, a plan may stop early.
    assert.equal(changesOf(after).slice(0, changesOf(files).length), changesOf(files));
    assertSameCalls(files, after);
  });

for (const [name, files, kinds] of [
  ['a second unknown command', drained('./job && ./other'), /./],
  ['a second one in a pipeline', drained('./job | ./other'), /./],
  ['one that the plan does not run', drained('./job || { false && ./other; }'), /./],
  ['one in a function', drained('tell() { ./other; }', './job && tell'), /./],
  ['one in the same input of ssh', { 'p.sh': `${CORDON[0]}\nssh w-4 <<EOF\n./job\n./other\nEOF\n${CORDON[1]}\n` }, /./],
  ['one in the same cell', table('`./job && ./other`'), /./],
  ['a reboot before a prompt', drained(`${REBOOT} && read -rp "./job done? " _`), /waits/],
  ['the body of a poll', drained(REBOOT, 'until ./job; do ./other; sleep 5; done'), /waits/],
  ['a reboot in a function of a poll', drained(`again() { ${REBOOT}; }`, 'until ./job; do again; sleep 5; done'), /waits/],
] as const)
  test(`no comment is offered that would hide ${name}`, () => {
    const { answers } = questionAbout(files, 'p.md' in files ? '' : './job');
    assert.equal(
      answers.filter(({ kind }) => kinds.test(kind)),
      [],
    );
  });

test('a comment in a cell does not hide what the rest of its row mentions', () => {
  const row = (command: string, notes: string): Files => ({
    'p.md': `| Step | Node | Command | Notes |\n|---|---|---|---|\n| 1 | w-4 | \`${command}\` | ${notes} |\n`,
  });
  const doubtsOf = (files: Files): string[] => report(files).findings.flatMap(({ message }) => (/disrupti/.test(message) ? message : []));
  for (const [command, comment, notes] of [
    ['./job', 'changes nothing in the cluster', 'then `sudo reboot`'],
    [POLL, 'waits for the reboot', 'reboot it afterwards'],
  ]) {
    const before = doubtsOf(row(command, notes));
    const after = doubtsOf(row(`${command} # premortem: ${comment}`, notes));
    assert.ok(before.length > 0);
    assert.equal(
      before.filter((message) => !after.includes(message)),
      [],
    );
  }
});

test.run();
