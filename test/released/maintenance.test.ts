/** The first snapshots and the forecasts that released versions stored, and the script of the last one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { premortem } from '../cli/premortem.js';

const test = suite('a stored maintenance');
const TODAY = ['--today', '2026-12-29'];
const NEXT = 'waves --reboot --next --maintenance 20270103-1 --since before.json --forecast forecast.json --current before.json'.split(' ');

const folderOf = (version: string) => join(import.meta.dirname, `maintenance-${version}`);
const nextWave = (version: string, ...args: string[]) =>
  premortem([...NEXT, '--run-on-node=apt-get -y upgrade', ...args, ...TODAY], { cwd: folderOf(version) });

for (const version of ['0.8.0', '0.10.0'])
  test(`the script of 0.10.0 continues the state of ${version}, and gets only verbs that it knows`, () => {
    const { status, stdout, stderr } = nextWave(version, '--steps-version', '4');
    assert.is(status, 0, stderr);
    assert.match(stdout, /^drain worker-1 .*^work worker-1 worker-1 1 never$.*^check-boot worker-1 .*^uncordon worker-1 /ms);
    const [handlers] = /^do_step\(\).*^do_steps\(\)/ms.exec(readFileSync(join(folderOf('0.10.0'), 'patch.sh'), 'utf8'));
    for (const verb of stdout.match(/^\S+/gm)) assert.ok(handlers.includes(`    ${verb})`), verb);
  });

test('the script of 0.10.0 is still simulated, and passes', () => {
  const { status, stdout } = premortem(['lint', 'patch.sh', 'before.json', '--fail-on', 'review-first', ...TODAY], {
    cwd: folderOf('0.10.0'),
  });
  assert.is(status, 0, stdout);
  assert.match(stdout, /6 of 6 plan steps\s+simulated/);
});

test('a script that asks for steps of version 1 to 3 gets none, and is told to emit itself again', () => {
  for (const args of [[], ...['1', '2', '3'].map((version) => ['--steps-version', version])]) {
    const { status, stdout, stderr } = nextWave('0.8.0', ...args);
    assert.equal([status, stdout], [2, '']);
    assert.match(stderr, 'emit it again with premortem waves --emit');
  }
});

test.run();
