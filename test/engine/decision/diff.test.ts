import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, INVENTORY, PLAN, premortem } from '../../cli/premortem.js';
import { app, type Files, run } from './cluster.js';
import { long } from '../../long.js';

const test = suite('decision: a change that tolerates more');

const PROJECT = { 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN };
const config = (...entries: object[]) => ({
  'premortem.yaml': JSON.stringify({ tolerate: entries.map((entry) => ({ ...entry, reason: 'agreed' })) }),
});

/** The exit status, and the messages of `suppression/grown`. */
function grown(base: Files, head: Files) {
  const below = (folder: string, files: Files) =>
    Object.entries({ ...PROJECT, ...files }).map(([name, text]) => [`${folder}/${name}`, text]);
  const { status, stdout, stderr } = run(
    Object.fromEntries([...below('base', base), ...below('head', head)]),
    'diff',
    'base',
    'head',
    '-f',
    'json',
  );
  if (stdout === '') throw new Error(stderr);
  const findings = JSON.parse(stdout).differences.flatMap((difference) => difference.new ?? []);
  return [status, findings.flatMap(({ rule, message }) => (rule === 'suppression/grown' ? message : []))];
}

const DEV = { namespaces: ['dev'], downtime: '1m', until: '2027-01-31' };

test('a new toleration fails the change, also in a new configuration', () => {
  const expected = [1, ['this change tolerates 1m of downtime for the namespace dev, but no finding of the change needs that']];
  assert.equal([grown({}, config(DEV)), grown(config(), config(DEV))], [expected, expected]);
});

long(test)('a toleration that is wider in any way fails, and one that is the same or narrower passes', () => {
  const wider = [{ downtime: '2m' }, { dataLoss: true }, { namespaces: ['dev', 'shop'] }, { namespaces: undefined }, { until: undefined }];
  const narrower = [{}, { downtime: '30s' }, { selector: 'tier=batch' }, { until: '2026-12-31' }];
  const statusOf = (edit: object) => grown(config(DEV), config({ ...DEV, ...edit }))[0];
  assert.equal([wider.map(statusOf), narrower.map(statusOf)], [wider.map(() => 1), narrower.map(() => 0)]);
});

long(test)('an annotation that tolerates more fails the change', () => {
  const manifest = (value?: string) => {
    const [{ status: _, ...deployment }] = app('shop/web', [1, 2], { annotations: value ? { 'premortem.dev/tolerate': value } : {} });
    return { 'apps/web.json': JSON.stringify({ ...deployment, metadata: { ...deployment.metadata, uid: undefined } }) };
  };
  assert.equal(grown(manifest('1m'), manifest('any,data-loss')), [
    1,
    ['this change tolerates any downtime and data loss for shop/web, but no finding of the change needs that'],
  ]);
  assert.equal([grown(manifest(), manifest('1m'))[0], grown(manifest('1m'), manifest('30s'))], [1, [0, []]]);
});

long(test)('lint --changed-since reports a new toleration too', () => {
  const { folder, remove } = folderWith({ ...PROJECT, ...config(DEV) });
  try {
    for (const args of ['init -q', 'add .', '-c user.name=a -c user.email=a@example.com commit -qm base'])
      execFileSync('git', args.split(' '), { cwd: folder });
    writeFileSync(join(folder, 'premortem.yaml'), config(DEV, { workloads: ['shop/db'], dataLoss: true })['premortem.yaml']);
    const { status, stdout } = premortem(['lint', '--changed-since', 'HEAD', '--today', '2026-11-24', '-f', 'concise'], { cwd: folder });
    assert.equal(
      [status, stdout.match(/this change tolerates .* for \S+/g)],
      [1, ['this change tolerates data loss for shop/db,']],
      stdout,
    );
  } finally {
    remove();
  }
});

test.run();
