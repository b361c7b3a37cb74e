import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../cli/premortem.js';
import { app, DATA, type Files, filesOf, run } from '../engine/decision/cluster.js';
import { diff, pasted, STRICT } from './accepting.js';
import { long, longExcept } from '../long.js';

const test = suite('approval: what a change may excuse');

const planOf = (...steps: object[]) =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'patch' }, spec: { steps } });
const PLAN = planOf({ action: 'drain', node: 'worker-1' }, { action: 'uncordon', node: 'worker-1' });
const CLUSTER = filesOf([app('shop/cache', [1], { spec: DATA }), app('shop/other', [2])]);

/** The exit status of `diff`, on which `lint --changed-since` must agree. */
function statusOf(base: Files, edits: Files) {
  const { folder: cwd, remove } = folderWith(base);
  try {
    for (const command of ['init -q', 'add .', '-c user.name=test -c user.email=test@example.org commit -qm base'])
      execFileSync('git', command.split(' '), { cwd });
    for (const [name, text] of Object.entries(edits)) writeFileSync(join(cwd, name), text);
    const [compared, linted] = [['diff'], ['lint', '--no-mitigations', '--changed-since']].map((args) =>
      premortem([...args, 'HEAD', '--today', '2026-11-24'], { cwd }),
    );
    assert.is(linted.status, compared.status, compared.stdout + linted.stdout);
    return compared.status;
  } finally {
    remove();
  }
}

const tolerate = (fields: string) => `tolerate: [{ ${fields}, reason: agreed }]\n`;
const NARROW = tolerate('workloads: [shop/cache], downtime: 5m, dataLoss: ephemeral, until: 2027-01-31');
const PRINTED = () =>
  pasted({ 'premortem.yaml': '' }, run({ ...CLUSTER, 'plan.yaml': PLAN }, 'lint', '--verbose').stdout)['premortem.yaml'];
const DECLARED = `workloads: [{ namespace: shop, name: cache, losesData: false }]\nignores: [{ rule: outage/service-unreachable, target: shop/cache, downtime: 2m, reason: agreed }]\n`;

for (const [what, excuse, strict, released] of [
  ['the printed entries', PRINTED, 0, 0],
  ['a narrow toleration', NARROW, 0, 1],
  ['a declaration', DECLARED, 0, 1],
  ['any downtime', NARROW.replace('5m', 'any'), 1, 1],
  ['a far longer downtime', NARROW.replace('5m', '4h'), 1, 1],
  ['a further workload', NARROW.replace('cache', 'cache, shop/other'), 1, 1],
  ['a namespace', NARROW.replace('workloads: [shop/cache]', 'namespaces: [shop]'), 1, 1],
  ['a whole area', 'ignores: [{ rule: outage/*, reason: agreed }]\n', 1, 0],
  ['a disabled area', 'disable: [outage/*]\n', 1, 1],
  ['a lower severity', 'severity: { outage/*: info }\n', 1, 1],
] as const)
  longExcept(test, ['any downtime'])(`${what}: status ${strict} under review-first, is listed first, and yields to a lock`, () => {
    const text = typeof excuse === 'string' ? excuse : excuse();
    const under = (before: string, after = before) =>
      statusOf({ ...CLUSTER, 'premortem.yaml': before }, { 'plan.yaml': PLAN, 'premortem.yaml': after + text });
    assert.is(under(STRICT), strict);
    assert.is(under(STRICT, 'failOn: never\n'), strict, 'with a lowered threshold');
    assert.is(under('failOn: warning\n'), released, 'under a threshold on severities');
    assert.is(under(`${STRICT}locked: [outage/*]\n`), 1);
    assert.is(under(`${STRICT}locked: [outage/*]\n`, STRICT), 1, 'with a removed lock');
    const comment = diff(CLUSTER, { ...CLUSTER, 'plan.yaml': PLAN, 'premortem.yaml': text }, '-f', 'markdown').stdout;
    assert.match(comment, /^<!--.*\n\n### .*\n\n\*\*Review \d new exceptions?:\*\*\n\n- premortem\S+ this change /);
  });

test('a narrow entry for the concern of a later change fails', () => {
  assert.is(statusOf({ ...CLUSTER, 'premortem.yaml': STRICT }, { 'premortem.yaml': STRICT + PRINTED() }), 1);
});

long(test)('a change to only the file that an accepted command uses fails', () => {
  const files = {
    ...CLUSTER,
    'premortem.yaml': STRICT,
    'tool.py': 'print(1)\n',
    'plan.yaml': planOf({ action: 'run', command: './tool.py' }),
  };
  const base = pasted(files, run(files, 'lint').stdout);
  assert.is(statusOf(base, { 'tool.py': '# Prints.\nprint(1)\n' }), 0);
  assert.is(statusOf(base, { 'tool.py': 'print(2)\n' }), 1);
  assert.is(statusOf(files, { 'tool.py': 'print(2)\n' }), 1, 'the doubt was open before');
  assert.is(statusOf(files, base), 0, 'a change may accept an older concern');
});

test.run();
