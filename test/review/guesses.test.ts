import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { answersChange } from '../../src/advice/repair/answers.js';
import { answer, openPlain } from '../../src/review/plain.js';
import { folderWith, premortem } from '../cli/premortem.js';
import { CLUSTER } from '../input/runbooks/helpers.js';
import { hostOf, DISPLAY, pressed, screen, stateOf } from './open.js';
import { long } from '../long.js';

const test = suite('guesses and their answers');

const TICKET = `| No. | What we do |
|---|---|
| 1 | reboot cp-1 and cp-2 |
| 2 | drain worker-1 |
| 3 | reboot worker-4 |
`;

function project(text = TICKET) {
  const { folder, remove } = folderWith({ 'ticket.md': text, 'cluster.yaml': CLUSTER });
  const file = join(folder, 'ticket.md');
  const run = (...args) => premortem([...args], { cwd: folder });
  const lint = (plan = 'ticket.md') => JSON.parse(run('lint', plan, 'cluster.yaml', '-f', 'json').stdout);
  const open = async () => {
    const host = hostOf(file, { inventory: [join(folder, 'cluster.yaml')] });
    return { host, state: await stateOf(host) };
  };
  return { folder, file, answers: `${file}.answers.yaml`, run, lint, open, remove };
}

const guessedLines = ({ findings }) =>
  findings
    .filter(({ rule }) => rule === 'input/guess')
    .map(({ location }) => location.line)
    .sort((a, b) => a - b);
const apiOutage = ({ findings }) => findings.find(({ rule, severity }) => rule === 'outage/api-unavailable' && severity === 'error');

test('an unconfirmed guess fails the plan', () => {
  const { run, remove } = project(TICKET.replace(/\| [13] .*\n/g, ''));
  const { status, stdout } = run('lint', 'ticket.md', 'cluster.yaml');
  remove();
  assert.is(status, 1);
  assert.match(stdout, /ticket\.md:3 [^]*Does this step drain worker-1\?/);
  assert.match(stdout, /^INCOMPLETE[^]*1\sunconfirmed\sguess/m);
});

long(test)('an outage says that it depends on an unconfirmed guess, also after import', () => {
  const { folder, run, lint, remove } = project();
  const { stdout } = run('import', 'ticket.md', 'cluster.yaml');
  writeFileSync(join(folder, 'plan.yaml'), stdout);
  const [direct, imported] = [lint(), lint('plan.yaml')];
  remove();
  assert.match(stdout, /# +3 +reboot +cp-1(,| and) cp-2/);
  assert.match(apiOutage(direct).message, /; rests on an unconfirmed guess$/);
  assert.is(apiOutage(imported).message, apiOutage(direct).message);
  assert.is(imported.summary.steps.unconfirmed, 3);
});

test('review corrects, confirms and skips; lint repeats the answers and asks again for an edited line', async () => {
  const { file, answers, lint, open, remove } = project();
  const { host, state } = await open();
  assert.match(screen(state), /\[5 Runbook\][^]*>[?!] +3 guess /);
  const refused = await pressed(state, "c 'nodes=cp-9' enter", host);
  assert.match(screen(refused), /the cluster has no node "cp-9"/);
  const diff = await pressed(refused, "ctrl-u 'nodes=cp-1' enter y s W", host);
  assert.match(screen(diff), /Save the answers/);
  assert.not.ok(existsSync(answers), 'nothing is written before the diff is confirmed');
  assert.match(screen(await pressed(diff, 'n q', host)), /answers are unsaved/);
  assert.match(screen(await pressed(diff, 'y', host)), /3 reboot[^]*4 drain[^]*5 declared/);
  host.close();

  const settled = lint();
  assert.equal(guessedLines(settled), []);
  assert.not.ok(apiOutage(settled));
  assert.equal(
    settled.timelines[0].steps.map(({ id }) => id),
    ['reboot-cp-1', 'drain-worker-1'],
  );
  assert.equal(
    settled.timelines[0].runbookLines.filter(({ line }) => line > 2).map(({ status }) => status),
    ['read', 'read', 'skipped'],
  );

  writeFileSync(file, `# Title\n\n${TICKET.replace('worker-4', 'worker-3')}`.replaceAll('\n', '\r\n'));
  assert.equal(guessedLines(lint()), [7]);
  writeFileSync(file, `${TICKET}| 3 | reboot worker-4 |\n`);
  assert.equal(guessedLines(lint()), [5, 6], 'a skip does not extend to an equal line');
  remove();
});

long(test)('guesses can also be answered in the line-based review', async () => {
  const { answers, open, remove } = project();
  const { host, state } = await open();
  let talk = openPlain(state.subject, DISPLAY);
  const replies = [];
  for (const typed of ['guesses', 'guess 1 batch=1', 'save', 'yes']) {
    const { next, says } = await answer(talk, typed, host);
    replies.push(says);
    talk = next;
  }
  host.close();
  assert.match(replies[0], /^1\. open: .*ticket\.md:3/);
  assert.match(readFileSync(answers, 'utf8'), /^g[\da-f]+: \{ batch: 1 \} # \| 1 \| reboot cp-1 and cp-2 \|$/m);
  remove();
});

long(test)('an invalid answers file is refused at its position, and an empty one is accepted', () => {
  const { answers, run, remove } = project();
  const lintWith = (text) => {
    writeFileSync(answers, text);
    return run('lint', 'ticket.md', 'cluster.yaml', '-f', 'concise');
  };
  const [typo, empty] = [lintWith('# ours\ng1: confrim\n'), lintWith('# none yet\n')];
  remove();
  assert.is(typo.status, 2);
  assert.match(typo.stdout, /^ticket\.md\.answers\.yaml:2:5: error expected confirm, skip, run/m);
  assert.is(empty.status, 1);
});

test('saving an answer keeps the rest of the answers file', () => {
  const entry = (key) => ({ key, answer: { kind: 'skip' }, comment: 'text' });
  const text = '# ours\r\nga:\r\n  batch: 1\r\ngb: confirm # why\r\n';
  assert.is(
    answersChange({ file: 'a.yaml', text }, ['ga', 'gb', 'gc'].map(entry)).after,
    '# ours\r\nga: skip\r\ngb: skip # why\r\ngc: skip # text\r\n',
  );
  assert.is(answersChange({ file: 'a.yaml', text: '{ ga: skip }' }, [entry('gb')]), undefined);
});

test.run();
