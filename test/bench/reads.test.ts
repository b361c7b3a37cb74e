/** Each command parses the files of a cluster once, converts them once, and joins them into an inventory once. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from '../../src/cli/arguments.js';
import { COMMANDS } from '../../src/cli/commands.js';
import { NO_PROGRESS } from '../../src/model/progress.js';
import { takeReadCounts } from '../../src/model/work-counters.js';
import { canonicalPath } from '../../src/project/discovery/files.js';
import { createChecker } from '../../src/project/editor/checker.js';
import { toolMetadata } from '../../src/project/reporting/about.js';
import { openReviewHost } from '../../src/project/review/host.js';
import { loadRuleset } from '../../src/project/rules/ruleset.js';
import { put, repository } from '../cli/git.js';
import { folderWith, root } from '../cli/premortem.js';
import { planOf, rollingPatch, sampleNodes, writeDump } from './production-cluster.js';
import { long, longExcept } from '../long.js';

const test = suite('reads of each input');

const SHAPE = { workers: 20 };
const { safe, unsafe } = sampleNodes(SHAPE);
const DRAIN = `kubectl drain ${safe} --ignore-daemonsets`;
const PLAN = planOf([{ ...rollingPatch(1), each: { nodes: [unsafe] } }]);
const [DUMP, VERSION, BEFORE, AFTER] = ['prod/cluster.json', 'facts/version.json', 'gate/before.json', 'gate/after.json'];
const SNAPSHOTS = ['--since', BEFORE, '--current', AFTER];

const ONCE = { parsed: 1, converted: 1, joined: 1 };

/** The arguments, and the expected reads of each file of the cluster. */
const CASES = [
  [['lint', 'prod'], { [DUMP]: ONCE }],
  [['lint', 'drain.sh', DUMP, VERSION], { [DUMP]: ONCE, [VERSION]: ONCE }],
  [['lint', DUMP, '--run', DRAIN], { [DUMP]: ONCE }],
  [['lint', DUMP, VERSION, '--run', DRAIN], { [DUMP]: ONCE, [VERSION]: ONCE }],
  [['lint', DUMP, 'table.yaml', '--run', DRAIN], { [DUMP]: ONCE }],
  [['lint', DUMP, '--drill', 'control-plane-reboots'], { [DUMP]: ONCE }],
  [['lint', DUMP, '--config', 'drills.yaml'], { [DUMP]: ONCE }],
  [['lint', 'prod', '--changed-since', 'HEAD'], { [DUMP]: ONCE }],
  [['lint', 'prod', '--gitops'], { [DUMP]: ONCE }],
  [['simulate', 'prod'], { [DUMP]: ONCE }],
  [['import', 'drain.sh', DUMP], { [DUMP]: ONCE }],
  [['fix', 'prod'], { [DUMP]: ONCE }],
  [['fix', 'drain.sh', DUMP], { [DUMP]: ONCE }],
  [['fix', DUMP, '--run', DRAIN, '--emit', 'shell'], { [DUMP]: ONCE }],
  [['fix', safe, DUMP], { [DUMP]: ONCE }],
  [['drainable', safe, DUMP], { [DUMP]: ONCE }],
  // Each patch that is verified gives an edited copy of the dump.
  [['drainable', unsafe, DUMP], { [DUMP]: { parsed: 1, converted: 3, joined: 3 } }],
  [['waves', safe, DUMP, '--emit', 'shell'], { [DUMP]: ONCE }],
  [['waves', '--next', ...SNAPSHOTS], { [BEFORE]: ONCE, [AFTER]: ONCE }],
  [['upgradable', DUMP, VERSION], { [DUMP]: ONCE, [VERSION]: ONCE }],
  // The version is inferred from the first inventory, and is a fact of the second.
  [['upgradable', DUMP], { [DUMP]: { ...ONCE, joined: 2 } }],
  [['impact', safe, DUMP], { [DUMP]: ONCE }],
  // The comparison uses the snapshot alone, and the next step uses it with the other files.
  [['gate', 'worker-1', ...SNAPSHOTS], { [BEFORE]: ONCE, [AFTER]: { ...ONCE, joined: 2 } }],
  [['baseline', 'write', 'prod'], { [DUMP]: ONCE }],
  [['baseline', 'prune', 'prod/plan.json'], { [DUMP]: ONCE }],
  [['diff', 'HEAD', '.'], { [DUMP]: ONCE }],
];

const WITHOUT_CLUSTER_FILES = ['init', 'collect', 'merge', 'explain', 'rules', 'test', 'schema', 'completion'];

async function run(args) {
  const output = [...(args[0] === 'baseline' ? [] : ['-o', 'output']), ...(args[0] === 'import' ? [] : ['--quiet'])];
  const { command, paths, values } = parse([...args, ...output], () => true);
  const status = await (await command.load()).run(paths, values);
  assert.is.not(status, 2, 'the input is valid');
}

/** Calls `use` in a repository whose plan has changed since its last commit. */
async function inRepository(args, use) {
  const { folder, remove } = folderWith({
    'prod/plan.json': PLAN,
    [VERSION]: JSON.stringify({ serverVersion: { gitVersion: 'v1.33.4' } }),
    'drills.yaml': 'drills: [control-plane-reboots]\n',
    'drain.sh': `#!/bin/sh\n${DRAIN}\n`,
    ...(args.includes('table.yaml') && { 'table.yaml': readFileSync(join(root, 'versions/addons/kubernetes-dashboard.yaml'), 'utf8') }),
  });
  writeDump(join(folder, DUMP), SHAPE);
  if (args.includes(BEFORE)) for (const file of [BEFORE, AFTER]) cpSync(join(root, 'examples', file), join(folder, file));
  repository(folder);
  put(folder, { 'prod/plan.json': `${PLAN}\n` });
  const previous = process.cwd();
  process.chdir(folder);
  try {
    await use();
  } finally {
    process.chdir(previous);
    remove();
  }
}

async function expectReads(expected, use) {
  takeReadCounts();
  await use();
  const counts = takeReadCounts();
  assert.equal(Object.fromEntries(Object.keys(expected).map((file) => [file, counts.get(file)])), expected);
}

for (const [args, expected] of CASES)
  longExcept(test, ['lint prod/cluster.json facts/version.json', 'gate worker-1 --since', 'baseline prune prod/plan.json'])(
    args.join(' '),
    () =>
      inRepository(args, async () => {
        if (args[1] === 'prune') await run(['baseline', 'write', 'prod']);
        await expectReads(expected, () => run(args));
      }),
  );

long(test)('review of a drill', () =>
  inRepository([], () =>
    expectReads({ [DUMP]: ONCE }, async () => {
      const ruleset = await loadRuleset([]);
      const host = openReviewHost([DUMP], { drill: ['control-plane-reboots'] }, ruleset, toolMetadata(ruleset.rules), {});
      try {
        await host.open().simulate({ report: NO_PROGRESS.stage, signal: new AbortController().signal });
      } finally {
        host.close();
      }
    }),
  ),
);

test('the language server, over several edits, and again once the dump has changed', () =>
  inRepository([], async () => {
    const check = createChecker();
    async function edit(stage, line) {
      const texts = new Map([[canonicalPath('prod/drain.sh'), `${DRAIN}\n${line}\n`]]);
      const file = 'prod/drain.sh';
      const result = await check({ stage, file, runbooks: [file], texts, wasPlan: true, options: {}, cancelled: new Int32Array(1) });
      assert.ok(result.dependencies.has(canonicalPath(DUMP)));
    }
    await expectReads({ [DUMP]: ONCE }, async () => {
      for (const line of ['sleep 1', 'sleep 2', 'sleep 3']) await edit('simulation', line);
      await edit('edits', 'sleep 3');
    });
    writeDump(DUMP, { workers: 21 });
    await expectReads({ [DUMP]: ONCE }, () => edit('simulation', 'sleep 3'));
  }));

test('every command that reads the files of a cluster has a case', () => {
  const covered = new Set<string>([...CASES.map(([[name]]) => name), 'review', 'lsp', ...WITHOUT_CLUSTER_FILES]);
  assert.equal([...covered].sort(), COMMANDS.map(({ name }) => name).sort());
});

test.run();
