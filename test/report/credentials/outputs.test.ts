/** No planted credential reaches any output of the command line. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { FORMATS } from '../../../src/report/reporters.js';
import { folderWith, INVENTORY, premortem } from '../../cli/premortem.js';
import { json } from '../../engine/decision/cluster.js';
import { filesOf } from '../../procedures/files.js';
import { ARGUMENTS, OPTIONS, PLANTED } from './planted.js';
import { long, longExcept } from '../../long.js';

const test = suite('credentials: outputs');
const unmarked = (text: string) => text.replaceAll(/[«»]/g, '');
const CREDENTIALS = [...[...Object.values(PLANTED), ...OPTIONS, ...ARGUMENTS].join().matchAll(/«(.*?)»/g)].map((match) => match[1]!);
const RUNBOOKS = ['roll.sh', 'play.yml', 'recipes.sh', 'ticket.md', 'steps.csv'];
/** Formats escape punctuation in different ways. */
const letters = (text: string) => text.replaceAll(/&#?\w+;|[^\w\s*]/g, '').toLowerCase();
const SEARCHED = [...CREDENTIALS, btoa('ans1blevar')];
function leaksIn(text: string) {
  const output = letters(text);
  return SEARCHED.filter((credential) => output.includes(letters(credential)));
}

let project: ReturnType<typeof folderWith>;
test.before(() => {
  const files = Object.entries(PLANTED).map(([file, text]) => [file, unmarked(text)]);
  project = folderWith({ ...Object.fromEntries(files), 'cluster.yaml': INVENTORY });
});
test.after(() => project.remove());

const read = (file: string) => readFileSync(join(project.folder, file), 'utf8');
function run(command: string[], file: string, ...options: string[]) {
  const given = [...options, ...OPTIONS, ...(file === 'play.yml' ? ARGUMENTS : [])].map(unmarked);
  const { status, stdout, stderr } = premortem([...command, file, 'cluster.yaml', ...given], { cwd: project.folder });
  assert.ok(status === 0 || status === 1, `${command.join(' ')} ${file}: ${stdout}${stderr}`);
  assert.equal(leaksIn(stdout + stderr), [], `${command.join(' ')} ${file}`);
  return stdout;
}

test('the leak detector of these tests finds every planted credential in the inputs', () => {
  assert.ok(CREDENTIALS.length >= 55);
  assert.equal(leaksIn(unmarked([...Object.values(PLANTED), ...OPTIONS, ...ARGUMENTS].join())), CREDENTIALS);
});

for (const file of [...RUNBOOKS, 'plan.yaml'])
  longExcept(test, ['play.yml', 'plan.yaml'])(`every format masks ${file}`, () => {
    run(['lint'], file, '--verbose', ...FORMATS.flatMap((format) => ['-f', format, '-o', `out.${format}`]));
    for (const format of FORMATS) assert.equal(leaksIn(read(`out.${format}`)), [], format);
  });

for (const file of RUNBOOKS)
  longExcept(test, ['roll.sh'])(`import masks ${file}, and the plan has the findings of the runbook`, () => {
    run(['import'], file, '-o', 'imported.yaml');
    assert.equal(leaksIn(read('imported.yaml')), []);
    assert.match(read('imported.yaml'), /\*{5}/);
    const findings = (input: string) =>
      JSON.parse(run(['lint'], input, '-f', 'json'))
        .findings.filter(({ rule, mistake }) => rule !== 'input/guess' && !mistake?.derived)
        // An imported plan does not say where a dropped step was, so its harms are not turned into a question.
        .map(({ rule, severity, causedBy, question }) => (causedBy || question || rule === 'input/plan' ? rule : `${severity} ${rule}`));
    assert.equal(new Set(findings('imported.yaml')), new Set(findings(file)));
  });

long(test)('the id of a command leaves out the literal in its substitution', () => {
  const lint = (password: string, ...ignores: object[]) => {
    const plan = `#!/bin/bash\nPASSWORD=$(echo ${password} | base64) ./rotate.sh\n`;
    const files = { ...filesOf('rke2'), 'plan.sh': plan, 'premortem.yaml': JSON.stringify({ ignores }) };
    return json(files, 'lint', 'plan.sh', 'cluster.yaml', 'workloads.yaml', '--fail-on', 'review-first');
  };
  const idOf = (password: string): string => lint(password).findings.find(({ rule }) => rule === 'input/plan').doubt;
  assert.is(idOf('hunter2Xy9'), idOf('other3Zq'));
  const entry = { rule: 'input/plan', plan: 'plan.sh', cluster: 'prod', doubt: idOf('other3Zq'), reason: 'reviewed' };
  const report = lint('hunter2Xy9', entry);
  assert.is(report.status, 0);
  assert.not.match(JSON.stringify(report), 'hunter2Xy9');
});

test('simulate, shards, diff and baselines mask credentials', () => {
  assert.match(run(['simulate'], 'plan.yaml', '--cards'), /--token \*{8}(?!\*)/);
  run(['simulate'], 'play.yml', '-f', 'json');
  run(['lint'], 'recipes.sh', '--shard', '1/1');
  const { folder, remove } = folderWith({
    'base/cluster.yaml': INVENTORY,
    'head/cluster.yaml': INVENTORY,
    'head/plan.yaml': read('plan.yaml'),
  });
  const { stdout } = premortem(['diff', 'base', 'head', '-f', 'json'], { cwd: folder });
  const { status } = premortem(['baseline', 'write'], { cwd: join(folder, 'head') });
  const baseline = status === 0 ? readFileSync(join(folder, 'head/premortem-baseline.json'), 'utf8') : '';
  remove();
  assert.match(stdout, 'prepare');
  assert.match(baseline, 'fingerprint');
  assert.equal(leaksIn(stdout + baseline), []);
});

test('review masks credentials', () => {
  const input = '1\n2\n3\n4\nguesses\nplan\nticket\nquit\n';
  const { stdout } = premortem(['review', '--plain', 'ticket.md', 'cluster.yaml'], { cwd: project.folder, input });
  assert.match(stdout, /\*{8}/);
  assert.equal(leaksIn(stdout), []);
});

long(test)('fix masks its diff and writes the real values', () => {
  run(['fix'], 'recipes.sh');
  assert.match(run(['fix'], 'plan.yaml', '--write'), /--password \*{8}(?!\*)/);
  const written = read('plan.yaml');
  assert.not.equal(written, unmarked(PLANTED['plan.yaml']));
  assert.not.match(written, '**');
  assert.equal(leaksIn(written), ['hunt3rbasic', 'hunt3rlong', 'hunt3rssh', 'n4tiveenv', 'r0llbacktok', 'g4tecommand']);
});

test('a usage error does not repeat a credential', () => {
  const { status, stderr } = premortem(['lint', 'roll.sh', '--seed', 'token=c0mmandline'], { cwd: project.folder });
  assert.is(status, 2);
  assert.equal(leaksIn(stderr), []);
});

test.run();
