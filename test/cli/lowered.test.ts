/** A change cannot hide a regression by weakening the configuration. Tested with the real git, in `diff` and `lint --changed-since`. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { git, put, repository } from './git.js';
import { folderWith, FRAGILE, INVENTORY, premortem } from './premortem.js';
import { long, longExcept } from '../long.js';

const test = suite('cli/lowered');

type Files = Readonly<Record<string, string | undefined>>;

const cluster = (name: string) => INVENTORY.replace('name: small', `name: ${name}`);
/** DNS runs on masters: what stops them stops the names. */
const fragile = (name: string) => FRAGILE.replace('name: small', `name: ${name}`);
const steps = (kind: string, step: string) =>
  `apiVersion: premortem.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: patch }\nspec:\n  steps:\n    - ${step}\n`;
const WAIT = '{ id: only, action: wait, duration: 1m }';
const STOP = '{ id: one, action: reboot, node: cp-1, mode: abrupt, duration: 5m }';
const PLAN = 'changes/plan.yaml';
const RULE = `severity: error
confidence: high
for: { step: step }
when: step.action == "reboot"
say: nobody reboots on a Friday
why: nobody is there on Saturday
fix: wait
sources: [https://example.org]
`;

/** What both commands say of a change that is committed on a branch. */
function change(before: Files, after: Files) {
  const { folder, remove } = folderWith(before as Record<string, string>);
  try {
    repository(folder);
    git(folder, 'checkout', '-q', '-b', 'change');
    put(folder, Object.fromEntries(Object.entries(after).filter((entry): entry is [string, string] => entry[1] !== undefined)));
    for (const [name, text] of Object.entries(after)) if (text === undefined) rmSync(join(folder, name));
    git(folder, 'add', '-A');
    git(folder, 'commit', '-q', '-m', 'change');
    const run = (...args: string[]) => premortem([...args, '--today', '2026-11-24'], { cwd: folder });
    return {
      since: run('lint', '--changed-since', 'main', '-f', 'concise'),
      diff: run('diff', 'main'),
    };
  } finally {
    remove();
  }
}

const two = {
  'clusters/a/inventory.yaml': cluster('a'),
  'clusters/b/inventory.yaml': fragile('b'),
  [PLAN]: steps('ChangePlan', WAIT),
  'premortem.yaml': 'inventory: clusters/*/inventory.yaml\n',
};
const worse = { [PLAN]: steps('ChangePlan', STOP) };
const own = { ...two, 'premortem.yaml': 'inventory: clusters/a\nrules: [rules]\n', 'rules/my/friday/rule.yaml': RULE };
const drill = {
  'clusters/b/inventory.yaml': cluster('b'),
  'premortem.yaml': 'drills: [drills/own.yaml]\n',
  'drills/own.yaml': steps('Drill', STOP),
};

const LOWERED: readonly (readonly [what: string, before: Files, after: Files])[] = [
  ['the configured inventories', two, { ...worse, 'premortem.yaml': 'inventory: clusters/a/inventory.yaml\n' }],
  ['the configured inventories, through a nearer configuration', two, { ...worse, 'changes/premortem.yaml': 'inventory: ../clusters/a\n' }],
  [
    'the configured inventories, with a copy next to the plan',
    two,
    { ...worse, 'premortem.yaml': undefined, 'changes/inventory.yaml': cluster('a') },
  ],
  ['the failOn threshold', two, { ...worse, 'premortem.yaml': `${two['premortem.yaml']}failOn: never\n` }],
  ["a rule's severity", two, { ...worse, 'premortem.yaml': `${two['premortem.yaml']}severity: { outage/dns-resolution: info }\n` }],
  ['the set of enabled rules', two, { ...worse, 'premortem.yaml': `${two['premortem.yaml']}disable: [outage/*]\n` }],
  ['a custom rule', own, { ...worse, 'rules/my/friday/rule.yaml': RULE.replace('severity: error', 'severity: info') }],
  ['the directory of custom rules', own, { ...worse, 'premortem.yaml': 'inventory: clusters/a\n' }],
  ['a custom drill', drill, { 'clusters/b/inventory.yaml': fragile('b'), 'drills/own.yaml': steps('Drill', WAIT) }],
  [
    'the list of drills',
    drill,
    { 'clusters/b/inventory.yaml': fragile('b'), 'drills/own.yaml': undefined, 'premortem.yaml': 'failOn: error\n' },
  ],
];

for (const [what, before, after] of LOWERED)
  longExcept(test, ['the configured inventories, through', 'the directory of', 'the list of'])(
    `a regression fails even if the same change weakens ${what}`,
    () => {
      const { since, diff } = change(before, after);
      assert.is(since.status, 1, since.stdout);
      assert.match(since.stdout, / error (DNS lookups fail|nobody reboots)|fails? under the failOn threshold/m);
      assert.is(diff.status, 1, diff.stdout);
      assert.match(diff.stdout, /^THIS CHANGE FAILS: it introduces \d errors?( and \d warnings?)?, new or worse than before\.$/m);
      assert.match(diff.stdout, /^ {2}(new|worse|accepted) .*(DNS lookups fail|nobody reboots)/m);
    },
  );

const lenient = { ...two, 'premortem.yaml': `${two['premortem.yaml']}failOn: error\n` };

long(test)(
  'with failOn: error, a change that only relaxes the configuration passes, and so does a regression that is ignored with a reason',
  () => {
    const before = { ...lenient, ...worse };
    const alone = change(before, { 'premortem.yaml': `${lenient['premortem.yaml']}disable: [outage/*]\n` });
    assert.equal([alone.since.status, alone.diff.status], [0, 0], alone.since.stdout + alone.diff.stdout);
    const ignored = `${lenient['premortem.yaml']}ignores: [{ rule: outage/*, reason: everybody knows }]\n`;
    const accepted = change(lenient, { ...worse, 'premortem.yaml': ignored });
    assert.equal([accepted.since.status, accepted.diff.status], [0, 0], accepted.since.stdout + accepted.diff.stdout);
  },
);

long(test)('a first baseline accepts existing findings, but not new ones from the same change', () => {
  const { folder, remove } = folderWith({ ...two, 'clusters/c/inventory.yaml': cluster('c') });
  const since = () => premortem(['lint', '--changed-since', 'HEAD', '-f', 'concise'], { cwd: folder });
  try {
    put(folder, worse);
    repository(folder);
    premortem(['baseline', 'write'], { cwd: folder });
    assert.is(since().status, 0, 'it alone');
    put(folder, { 'clusters/c/inventory.yaml': fragile('c') });
    rmSync(join(folder, 'premortem-baseline.json'));
    premortem(['baseline', 'write'], { cwd: folder });
    const { status, stdout } = since();
    assert.is(status, 1, stdout);
    assert.match(stdout, /error DNS lookups fail .* \(on c\) \[suppression\/lowered\]$/m);
  } finally {
    remove();
  }
});

long(test)('ignoring a cluster in git or renaming its inventory does not count as a fix', () => {
  const before = { ...two, [PLAN]: steps('ChangePlan', STOP) };
  const text = before['clusters/b/inventory.yaml'];
  const renamed = change(before, { 'clusters/b/inventory.yaml': undefined, 'clusters/b/inventory.yaml.bak': text }).diff;
  assert.match(renamed.stdout, /^patch on b: no cluster data remains to simulate it: the DNS outage can no longer be checked/m);
  assert.match(renamed.stdout, / 0 gone, \d+ no longer checked/);
  const { folder, remove } = folderWith({ ...before, 'premortem.yaml': 'drills: [control-plane-reboots]\n', [PLAN]: '' });
  try {
    repository(folder);
    put(folder, { '.gitignore': 'clusters/b/\n' });
    git(folder, 'rm', '-q', '-r', '--cached', 'clusters/b');
    const { stdout } = premortem(['diff', 'main'], { cwd: folder });
    assert.match(stdout, /^control-plane-reboots on b: no cluster data remains to simulate it/m);
  } finally {
    remove();
  }
  const narrowed = change(before, { [PLAN]: before[PLAN]!.replace('spec:\n', 'spec:\n  inventory: ../clusters/a\n') }).diff;
  assert.match(narrowed.stdout, /^patch on b: no longer applies to this cluster: the DNS outage is gone/m);
});

test('diff reports an ignore comment whose until date was extended', () => {
  const accepting = (until: string) => ({
    ...lenient,
    [PLAN]: steps('ChangePlan', `${STOP} # premortem-ignore: outage/* until=${until} -- moved soon`),
  });
  const { diff } = change(accepting('2026-12-01'), accepting('2036-12-01'));
  assert.is(diff.status, 0);
  assert.match(diff.stdout, /^ {2}accepted .*accepted in this change at changes\/plan\.yaml:6 \(until 2036-12-01\): moved soon/m);
});

test.run();
