import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyPatch } from 'diff';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { cluster, fix, plan } from '../advice/repair/fix-project.js';
import { hostOf, pressed, screen, stateOf } from '../review/open.js';
import { folderWith, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('premortem fix');
const contents = (folder: string) =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
const removals: (() => void)[] = [];
test.after(() => {
  for (const remove of removals) remove();
});

function copyOf(files: Record<string, string>): string {
  const { folder, remove } = folderWith(files);
  removals.push(remove);
  return folder;
}

test('--write makes the example pass within its window, edits only the plan, and is idempotent', () => {
  const original = contents('examples/master-reboot');
  const cwd = copyOf(original);
  const preview = premortem(['fix'], { cwd });
  assert.equal(contents(cwd), original);
  const patch = /^--- .*?\n(?=\n)/ms.exec(preview.stdout)![0];
  for (let run = 0; run < 2; run++) {
    assert.is(premortem(['fix', '--write'], { cwd }).status, 0);
    assert.equal(contents(cwd), { ...original, 'plan.yaml': applyPatch(original['plan.yaml']!, patch) });
  }
  const { status, stdout } = premortem(['lint', '-f', 'json'], { cwd });
  assert.is(status, 0);
  assert.not.match(stdout, 'input/window');
  assert.match(preview.stdout, 'fits in 15m.');
});

test('invalid input exits 2 with its location', () => {
  const cwd = copyOf({ 'plan.yaml': plan(' [{ action: rebot }]'), 'cluster.json': cluster() });
  const { status, stdout } = premortem(['fix', '--write'], { cwd });
  assert.is(status, 2);
  assert.match(stdout, /plan.yaml:5:\d+/);
});

long(test)('the F key in review offers the same edit as fix, and refuses a file that changed meanwhile', async () => {
  const written = plan('\n    - { action: reboot, nodes: [cp-1, cp-2], mode: graceful, duration: 3m }');
  for (const meanwhile of ['', '# edited\n']) {
    const folder = copyOf({ 'plan.yaml': written, 'cluster.json': cluster() });
    const host = hostOf(folder);
    const offered = await pressed(await stateOf(host), 'F', host);
    assert.match(screen(offered), 'no predicted impact');
    appendFileSync(join(folder, 'plan.yaml'), meanwhile);
    await pressed(offered, 'y', host);
    assert.is(contents(folder)['plan.yaml'], meanwhile ? written + meanwhile : fix(written).text);
  }
});

test.run();
