import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { judgePair, readInputs } from '../../src/check.js';
import { judgePairs } from '../../src/project/workers/fleet.js';
import type { Rule } from '../../src/engine/judge/rule/rule.js';
import { parseInput } from '../../src/input/read/parse.js';
import { runToCompletion } from '../../src/engine/simulate/explore/work.js';
import { repository } from './git.js';
import { folderWith, FRAGILE, INVENTORY, PLAN, premortem, root } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli/fleet');

const COUNT = 6;
const step = '{ id: a, action: reboot, node: cp-1, mode: abrupt, duration: 3m }';
const fleet = (action = step) =>
  folderWith({
    ...Object.fromEntries(
      Array.from({ length: COUNT }, (_, i) => [`clusters/c${i}/inventory.yaml`, (i % 2 ? FRAGILE : INVENTORY).replace('small', `c${i}`)]),
    ),
    'plan.yaml': PLAN.replace('inventory.yaml', 'clusters/*/inventory.yaml')
      .replace('{ id: only, action: wait, duration: 1m }', `${action} # premortem-ignore: outage/node-not-ready, etcd/no-snapshot -- known`)
      .replace('{ duration: 1h }', '{ duration: 1s } # premortem-ignore: input/window -- nominal'),
    'premortem.yaml':
      'severity: { dns/replicas-on-control-plane: error }\nignores: [{ rule: dns/flows-outlive-pods, reason: none }, { rule: certificate/*, reason: in vain }]\n',
  });

long(test)('merged shards give the same bytes and exit status as one run, in every format and order', () => {
  const { folder, remove } = fleet();
  try {
    const run = (...args: string[]) => premortem([...args, '--color', 'never'], { cwd: folder });
    const shards = [1, 2, 3].map((i) => run('lint', '-q', '--today', '2026-11-24', '--shard', `${i}/3`, '-o', `s${i}.out`));
    const formats = ['json', 'pretty', 'sarif', 'markdown', 'concise', 'junit', 'gitlab'];
    const into = (name: string) => formats.flatMap((format) => ['-f', format, '-o', `.${name}.${format}`]);
    const { status } = run('lint', '-q', '--today', '2026-11-24', ...into('whole'), '.');
    assert.is(run('merge', 's3.out', 's1.out', 's2.out', ...into('merged')).status, status);
    for (const format of formats) {
      const [merged, single] = ['merged', 'whole'].map((name) => readFileSync(join(folder, `.${name}.${format}`), 'utf8'));
      assert.is(merged, single, format);
    }
    assert.ok(shards.some(({ status }) => status === 1));
    const clusters = [1, 2, 3].map((i) => JSON.parse(readFileSync(join(folder, `s${i}.out`), 'utf8')).own as string[]);
    assert.is(new Set(clusters.flat()).size, COUNT);
    assert.ok(
      clusters.every(({ length }) => length === 2),
      'dealt out evenly',
    );
    assert.match(run('merge', 's1.out', 's2.out').stderr, /shard 3\/3 is missing/);
    assert.match(run('merge', 's1.out', 's2.out', 's3.out', 's3.out').stderr, /one shard is given twice/);
    writeFileSync(join(folder, 'clusters/c0/inventory.yaml'), INVENTORY.replace('small', 'renamed'));
    run('lint', '-q', '--today', '2026-11-24', '--shard', '3/3', '-o', 's3.out');
    assert.match(
      run('merge', 's1.out', 's2.out', 's3.out').stderr,
      /"s1\.out" and "s3\.out" read different versions of clusters\/c0\/inventory\.yaml: run every shard/,
    );
    assert.is(run('merge', 'plan.yaml').status, 2);
    const whole = readFileSync(join(folder, 's1.out'), 'utf8');
    const spoiled = (text: string) => {
      writeFileSync(join(folder, 's1.out'), text);
      const { status, stderr } = run('merge', 's1.out', 's2.out', 's3.out');
      assert.is(status, 2, stderr);
      return stderr;
    };
    assert.match(spoiled(whole.slice(0, whole.length >> 1)), /"s1\.out" is not a shard report: it is truncated or was modified/);
    assert.match(spoiled(whole.replace('"severity": "error"', '"severity": "info"')), /"s1\.out" was modified after the shard wrote it/);
    assert.match(spoiled(whole.replace(/"version": "[^"]+"/, '"version": "0.3.0"')), /was written by premortem "0\.3\.0", and this is /);
    const released = whole.replace(/"version": "[\d.]+"/, '"version": "0.1.0"');
    assert.match(spoiled(released), /"s1\.out" was written by premortem "0\.1\.0", and this is /);
    assert.match(spoiled('{ "premortem": "partial", "version": 1 }'), /"s1\.out" was written by premortem "1", and this is /);
    assert.match(spoiled(whole.replace(/"report": \{[^]*/, '"report": {} }')), /"s1\.out" is not a shard report: /);
    assert.match(spoiled(whole.replace(/"severity": "error"/, '"severity": "fatal"')), /"s1\.out" is not a shard report: .*"fatal"/);
    const version = /"version": "[^"]+"/.exec(whole)![0];
    assert.match(spoiled(`{ "premortem": "partial", ${version} }`), /"s1\.out" is not a shard report: /);
    for (const text of ['null', '[]', '""', '']) assert.match(spoiled(text), /"s1\.out" is not a shard report/);
    assert.match(run('lint', '--shard', '4/3').stderr, /--shard takes I\/N/);
  } finally {
    remove();
  }
});

long(test)('merge --fail-on-unknown ignores unknown facts on unchanged lines', () => {
  const unsaid = INVENTORY.replaceAll(', kubeProxyVersion: v1.29.4', '');
  const { folder, remove } = folderWith({
    'a/inventory.yaml': unsaid,
    'b/inventory.yaml': unsaid.replace('small', 'other'),
    'premortem.yaml': 'drills: [control-plane-reboots]\n',
  });
  try {
    repository(folder);
    const status = (...args: string[]) => {
      for (const i of [1, 2]) premortem(['lint', '-q', '--changed-since', 'HEAD', '--shard', `${i}/2`, '-o', `s${i}.out`], { cwd: folder });
      return premortem(['merge', 's1.out', 's2.out', '--fail-on', 'never', '--fail-on-unknown', ...args], { cwd: folder }).status;
    };
    writeFileSync(join(folder, 'a/inventory.yaml'), `# a word more\n${unsaid}`);
    assert.is(status(), 0);
    writeFileSync(join(folder, 'a/inventory.yaml'), unsaid.replace('{ name: cp-1,', '{ labels: {}, name: cp-1,'));
    assert.is(status(), 1);
  } finally {
    remove();
  }
});

test('merge rejects shards that ran with different options or files, and names the difference and both shards', () => {
  const { folder, remove } = fleet('{ id: a, action: wait, duration: 1m }');
  try {
    const run = (...args: string[]) => premortem([...args, '--color', 'never'], { cwd: folder });
    const shard = (i: number, ...args: string[]) => run('lint', '-q', '--shard', `${i}/2`, '-o', `s${i}.out`, ...args);
    const day = ['--today', '2026-11-24'];
    const merged = () => run('merge', 's1.out', 's2.out', '-f', 'concise');
    shard(1, ...day);
    const cases: readonly [readonly string[], RegExp][] = [
      [[...day, '--only', 'dns/no-lameduck'], /"s1\.out" was made without --only, "s2\.out" was made with --only dns\/no-lameduck/],
      [['--today', '2026-11-25'], /"s1\.out" was checked as of 2026-11-24, "s2\.out" was checked as of 2026-11-25 \(give every shard/],
      [[...day, '--no-ignores'], /without --no-ignores, "s2\.out" was made with --no-ignores/],
      [[...day, '--seed', '3'], /with --seed 3/],
      [[...day, '--fail-on-unknown'], /with --fail-on-unknown/],
      [[...day, '--fail-on', 'warning'], /with --fail-on warning/],
      [[...day, 'clusters', 'plan.yaml'], /"s1\.out" was judged "\.", "s2\.out" was judged "clusters plan\.yaml"/],
    ];
    for (const [args, why] of cases) {
      shard(2, ...args);
      const { status, stderr } = merged();
      assert.is(status, 2, stderr);
      assert.match(stderr, why);
    }
    for (const file of ['clusters/c1/inventory.yaml', 'premortem.yaml']) {
      const text = readFileSync(join(folder, file), 'utf8');
      writeFileSync(join(folder, file), `${text}# another state\n`);
      shard(2, ...day);
      assert.match(merged().stderr, `"s1.out" and "s2.out" read different versions of ${file}: run every shard on the same files`);
      writeFileSync(join(folder, file), text);
    }
    writeFileSync(join(folder, 'clusters/c1/more.yaml'), INVENTORY.replace('small', 'c1'));
    shard(2, ...day);
    assert.match(merged().stderr, /"s2\.out" read clusters\/c1\/more\.yaml, "s1\.out" did not/);
  } finally {
    remove();
  }
});

test("merge applies the shards' --fail-on options and exits like an unsharded run", () => {
  const { folder, remove } = folderWith({
    'plan.yaml': PLAN.replace('{ id: only, action: wait, duration: 1m }', step),
    'inventory.yaml': INVENTORY,
  });
  try {
    for (const options of [
      ['--only', 'node/swap-at-boot'],
      ['--only', 'node/swap-at-boot', '--fail-on-unknown'],
      ['--only', 'node/swap-at-boot', '--fail-on', 'info'],
    ]) {
      const one = premortem(['lint', '-q', '-f', 'concise', ...options], { cwd: folder });
      premortem(['lint', '-q', '--shard', '1/1', '-o', 's.out', ...options], { cwd: folder });
      const merged = premortem(['merge', 's.out', '-f', 'concise'], { cwd: folder });
      assert.is(merged.stdout, one.stdout);
      assert.is(merged.status, one.status, options.join(' '));
      assert.is(one.status, options.length > 2 ? 1 : 0);
    }
  } finally {
    remove();
  }
});

test('diff and baseline reject --shard with a reason', () => {
  for (const [command, why] of [
    ['diff', /compares all clusters/],
    ['baseline', /created in one run/],
  ] as const) {
    const { status, stderr } = premortem([command, 'write', '--shard', '1/2']);
    assert.is(status, 2);
    assert.match(stderr, new RegExp(`${command} does not support --shard`));
    assert.match(stderr, why);
  }
});

long(test)('worker threads produce the same timelines as a single thread', async () => {
  const files = Array.from({ length: 4 }, (_, i) => parseInput({ file: `c${i}/inventory.yaml`, text: FRAGILE.replace('small', `c${i}`) }));
  const plan = parseInput({
    file: 'plan.yaml',
    text: PLAN.replace('inventory.yaml', '"*/inventory.yaml"').replace('{ id: only, action: wait, duration: 1m }', step),
  });
  const rules: readonly Rule[] = [];
  const { pairs } = readInputs([...files, plan]);
  assert.is(pairs.length, 4);
  const silent = { stage: () => undefined, end: () => undefined };
  const two = await judgePairs(pairs, { rules, folders: [], only: [] }, {}, silent, {
    chunk: join(root, 'dist/cli/fleet-worker.cjs'),
    threads: () => 2,
  });
  const one = pairs.map((pair) => runToCompletion(judgePair(pair, rules, {})));
  assert.is(JSON.stringify(two.map(({ timeline }) => timeline)), JSON.stringify(one.map(({ timeline }) => timeline)));
});

test('a glob in an inventory reference can match directories', () => {
  const named = (inventory: string) => {
    const files = [0, 1].map((i) => parseInput({ file: `clusters/c${i}/inventory.yaml`, text: INVENTORY.replace('small', `c${i}`) }));
    return readInputs([...files, parseInput({ file: 'plan.yaml', text: PLAN.replace('inventory.yaml', inventory) })]);
  };
  for (const inventory of ['clusters/*', 'clusters', 'clusters/**', 'c*/c?/inventory.yaml'])
    assert.equal(
      named(inventory).pairs.map((pair) => pair.inventory.name),
      ['c0', 'c1'],
      inventory,
    );
  assert.is(named('clusters/d*').pairs.length, 0);
});

test.run();
