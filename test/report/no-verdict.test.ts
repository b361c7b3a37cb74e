import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, FRAGILE, PLAN, premortem } from '../cli/premortem.js';
import { long } from '../long.js';

const test = suite('a run that fails on its input');

const HARMFUL = { 'inventory.yaml': FRAGILE, 'plan.yaml': PLAN.replace('action: wait', 'action: reboot, node: cp-1') };

/** The invalid file, and the files that make it so. */
const FAULTS = [
  ['premortem.yaml', { 'premortem.yaml': 'failOn: sometimes\n' }],
  ['premortem.yaml', { 'premortem.yaml': 'failOn: [\n' }],
  ['premortem.yaml', { 'premortem.yaml': 'severity: { no/such-rule: info }\n' }],
  ['premortem.yaml', { 'premortem.yaml': 'drills: [no-such-drill]\n' }],
  ['premortem-baseline.json', { 'premortem-baseline.json': '{' }],
  ['rules/own/hazard/rule.yaml', { 'premortem.yaml': 'rules: [rules]\n', 'rules/own/hazard/rule.yaml': 'id: [\n' }],
  ['other.yaml', { 'other.yaml': PLAN.replace('restart-dns', 'other').replace('action: wait', 'action: dance') }],
] as const;

function inFolder(files: Record<string, string>, check: (run: (...args: string[]) => ReturnType<typeof premortem>) => void) {
  const { folder, remove } = folderWith({ ...HARMFUL, ...files });
  try {
    check((...args) => premortem(args, { cwd: folder }));
  } finally {
    remove();
  }
}

const unwrapped = (text: string) => text.replaceAll(/\s+/g, ' ');

test('with valid input, the plan is refused', () =>
  inFolder({}, (run) => assert.match(run('lint', '--no-mitigations').stdout, /^DO NOT START: line 8 .*, so DNS lookups fail/m)));

for (const [file, files] of FAULTS)
  test(`it has no verdict, names the file and keeps the harm: ${JSON.stringify(files).slice(0, 60)}`, () =>
    inFolder(files, (run) => {
      const { status, stdout } = run('lint', '--no-mitigations');
      assert.is(status, 2);
      assert.match(unwrapped(stdout), new RegExp(`NO VERDICT: ${file} is invalid\\. Also found: [^.]*DNS lookups fail`));
      assert.not.match(stdout, 'DO NOT START');
    }));

test('every format and merged shards say the same', () =>
  inFolder(FAULTS[2][1], (run) => {
    run('lint', '--no-mitigations', '--shard', '1/1', '-o', 'shard.out');
    const formats = ['concise', 'markdown', 'html', 'ticket', 'github'].map((format) => ['-f', format]);
    for (const args of [...[['--verbose'], ...formats].map((flags) => ['lint', '--no-mitigations', ...flags]), ['merge', 'shard.out']]) {
      const { status, stdout } = run(...args);
      assert.equal(
        [args, status, stdout.match(/NO VERDICT|DO NOT START/)?.[0], stdout.includes('DO NOT START')],
        [args, 2, 'NO VERDICT', false],
      );
    }
    const { verdict, timelines } = JSON.parse(run('lint', '--no-mitigations', '-f', 'json').stdout);
    for (const one of [verdict, timelines[0].verdict]) assert.equal(one, { code: 'no-verdict', reasons: ['premortem.yaml is invalid'] });
  }));

long(test)('simulate ends with it', () =>
  inFolder(FAULTS[0][1], (run) => {
    const { status, stdout } = run('simulate', 'plan.yaml', '--cards');
    assert.not.match(stdout, 'DO NOT START');
    assert.is(status, 2);
    assert.match(stdout, /\nNO VERDICT: premortem.yaml is invalid\.\nAlso found: DNS.*\n$/);
  }),
);

test.run();
