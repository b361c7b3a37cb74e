/** Evaluates generated expressions with the real ansible-playbook. Ours must be equal or unknown. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { hasUnknown } from '../../../../src/source/shell.js';
import { propertyTests, random } from '../../../property.js';
import { requires } from '../../../requires.js';
import { FIXED_EXPRESSIONS, randomExpression, VARIABLES } from './expressions.js';
import { readPlaybook } from './helpers.js';

const test = suite('Jinja expressions');
const available = spawnSync('sh', ['-c', 'command -v ansible-playbook']).status === 0;
const property = propertyTests(test, { needs: 'ansible-playbook', available });

const variableFor = (expression) => `={{ [${expression}] | to_json }}`;

/** Each value in a list of one, or undefined where Ansible fails. */
function realValues(expressions) {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-jinja-'));
  try {
    const vars = { ...VARIABLES, ...Object.fromEntries(expressions.map((text, index) => [`e${index}`, variableFor(text)])) };
    const content = expressions
      .map((_, index) => `{{ lookup('vars', 'e${index}', default='', errors='ignore') | default('') }};`)
      .join('\n');
    const tasks = [{ copy: { content, dest: join(folder, 'values') } }];
    writeFileSync(
      join(folder, 'site.yml'),
      JSON.stringify([{ hosts: 'localhost', connection: 'local', gather_facts: false, vars, tasks }]),
    );
    const env = { ...process.env, HOME: folder, ANSIBLE_REMOTE_TEMP: folder, LC_ALL: 'C.UTF-8' };
    const { status, stdout } = spawnSync('sh', ['-c', 'ansible-playbook site.yml </dev/null 2>&1 | cat; test -f values'], {
      cwd: folder,
      env,
      encoding: 'utf8',
    });
    assert.is(status, 0, stdout);
    const lines = readFileSync(join(folder, 'values'), 'utf8').split('\n');
    return lines.map((line) => (line.startsWith('=') ? JSON.parse(line.slice(1, -1)) : undefined));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function ourValue(expression) {
  const vars = JSON.stringify({ ...VARIABLES, e: variableFor(expression) });
  const { steps } = readPlaybook(`- hosts: cp-1\n  vars: ${vars}\n  tasks:\n    - ping: # premortem: { action: cordon, rollback: "$e" }\n`);
  const { rollback } = steps[0];
  return hasUnknown(rollback) || rollback.includes('$') ? undefined : JSON.parse(rollback.slice(1));
}

property('every argument is applied, or the result is unknown', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 2 }, (seed, checked) => {
    const next = random(seed);
    const expressions = [...new Set(Array.from({ length: 1000 }, () => randomExpression(next)))];
    const real = realValues(expressions);
    const valid = expressions.flatMap((text, index) => (real[index] ? { text, real: real[index], ours: ourValue(text) } : []));
    const known = valid.filter(({ ours }) => ours);
    const wrong = known.filter((one) => !isDeepStrictEqual(one.real, one.ours));
    assert.equal(
      wrong.map((one) => JSON.stringify(one)),
      [],
    );
    assert.ok(known.length > 0.7 * valid.length && valid.length > 400, `${known.length} of ${valid.length} are known`);
    checked();
  }),
);

requires(
  test,
  'ansible-playbook',
  available,
)('filters and operators have the same results as in Ansible', () => {
  const { known, unknown } = FIXED_EXPRESSIONS;
  const expressions = [...known, ...unknown];
  const real = realValues(expressions);
  assert.equal(
    expressions.map((text) => `${text}: ${JSON.stringify(ourValue(text)) ?? 'unknown'}`),
    expressions.map((text, index) => `${text}: ${index < known.length ? JSON.stringify(real[index]) : 'unknown'}`),
  );
});

test('a named argument of round decides the batch', () => {
  assert.equal([`1.2 | round(method='ceil')`, `1.5 | round(method='floor')`, '2.5 | round'].flatMap(ourValue), [2, 1, 2]);
});

test.run();
