/** The built library and the built command give the same output and status. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { FORMATS } from '../src/report/reporters.js';
import { folderWith, FRAGILE, INVENTORY, PLAN, premortem, root } from './cli/premortem.js';
import { long, longExcept } from './long.js';

const { CommandError, diff, formatDiff, formatReport, lint } = await import(pathToFileURL(join(root, 'dist/library.mjs')).href);
const test = suite('library and command');
const today = '2026-11-24';
const REBOOT = PLAN.replace('action: wait', 'action: reboot, node: cp-1');
const RULE = 'dns/replicas-on-control-plane';
const command = (...args) => premortem([...args, '--today', today], { cwd: process.cwd() });

async function inProject(files, body) {
  const { folder, remove } = folderWith(files);
  const previous = process.cwd();
  process.chdir(folder);
  try {
    await body();
  } finally {
    process.chdir(previous);
    remove();
  }
}

/** Only the command line has arguments that a suggested command could repeat. */
const withoutHints = (report: string) => report.replace(/^Next:.*\n(?: +.*\n)*/m, '').replaceAll(/ \(run: [^)]*\)/g, '');

async function lintBoth(paths, options = {}, flags: string[] = [], formats: readonly string[] = ['json']) {
  const result = await lint(paths, { today, ...options });
  for (const format of formats) {
    const { status, stdout } = command('lint', ...paths, ...flags, '-f', format);
    assert.is(withoutHints(await formatReport(result, format)), withoutHints(stdout), format);
    assert.is(result.status, status);
  }
  return result;
}

// A ChangePlan, a runbook, a snapshot and a GitOps repository.
for (const name of ['master-reboot', 'runbooks/table', 'shop', 'gitops'])
  longExcept(test, ['master-reboot'])(`the library and the command agree on examples/${name}`, async () => {
    const { simulated } = await lintBoth([join(root, 'examples', name)]);
    assert.ok(simulated.length > 0);
  });

long(test)('the library and the command agree on ignore comments and baselines, in every format', () =>
  inProject(
    { 'plan.yaml': REBOOT, 'inventory.yaml': FRAGILE.replace('1.10 }', `1.10 } # premortem-ignore: ${RULE} -- moves next week`) },
    async () => {
      const commented = await lintBoth([], {}, [], FORMATS);
      assert.equal([commented.status, commented.report.suppressed.length], [1, 1]);
      assert.is(command('baseline', 'write').status, 0);
      assert.is((await lintBoth([])).status, 0);
      const unsuppressed = await lintBoth([], { noIgnores: true }, ['--no-ignores']);
      assert.equal([unsuppressed.status, unsuppressed.report.suppressed.length], [1, 0]);
    },
  ),
);

long(test)('the library and the command agree on the configuration and on rules that do not load', () =>
  inProject(
    {
      'plan.yaml': REBOOT,
      'inventory.yaml': FRAGILE,
      'premortem.yaml': `rules: [rules]\ndisable: [${RULE}]\n`,
      'rules/a/b/rule.yaml': 'severity: none\n',
    },
    async () => {
      const { status, report, ruleProblems } = await lintBoth([]);
      assert.equal([status, ruleProblems[0].rule], [2, 'a/b']);
      assert.not.ok(report.findings.some(({ rule }) => rule === RULE));
    },
  ),
);

long(test)('the library and the command agree on diff, also when calls overlap', () =>
  inProject({ 'a/plan.yaml': REBOOT, 'a/inventory.yaml': INVENTORY, 'b/plan.yaml': REBOOT, 'b/inventory.yaml': FRAGILE }, async () => {
    const results = await Promise.all([diff('a', 'b', { today }), diff('b', 'a', { today, failOn: 'error' }), lint(['a'], { today })]);
    assert.equal(
      results.map(({ status }) => status),
      [1, 0, 0],
    );
    for (const format of ['pretty', 'markdown', 'github', 'json', 'sarif'])
      assert.is(formatDiff(results[0], format), command('diff', 'a', 'b', '-f', format).stdout);
  }),
);

test('the encoding of one call does not apply to the next', () =>
  inProject({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN }, async () => {
    writeFileSync('plan.yaml', Buffer.from(PLAN.replace('id: only', 'id: only, description: prüfen'), 'latin1'));
    const statusWith = async (encoding?: string) => (await lint([], { today, only: [RULE], encoding })).status;
    assert.equal([await statusWith('latin1'), await statusWith()], [0, 2]);
  }));

test('the library rejects invalid options', async () => {
  for (const options of [
    { failOn: 'errors' },
    { 'fail-on': 'info' },
    { today: '2026-02-30' },
    { seed: -1 },
    { only: [] },
    { run: 'reboot' },
  ])
    assert.instance(await lint(['missing'], options).catch((error) => error), CommandError, JSON.stringify(options));
});

test.run();
