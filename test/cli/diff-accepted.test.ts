/**
 * `diff` reports a newly suppressed finding as accepted, not as fixed, and says if it also got worse. A change cannot relax the policy that
 * checks it.
 */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { put, repository } from './git.js';
import { folderWith, FRAGILE, FRAGILE_TWICE, PLAN, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli/diff-accepted');

/** The master that DNS runs on is stopped without a word, and is back before its pods are evicted. */
const files = (minutes: number, comment = '') => ({
  'premortem.yaml': 'failOn: error\n',
  'inventory.yaml': FRAGILE_TWICE,
  'plan.yaml': PLAN.replace(
    '{ id: only, action: wait, duration: 1m }',
    `{ id: first, action: reboot, node: cp-1, mode: abrupt, duration: ${minutes}m }${comment}`,
  ),
});
const ACCEPTS = ' # premortem-ignore: outage/* owner=sre -- known to all';

type Files = Readonly<Record<string, string>>;
function diff(before: Files, after: Files, ...args: readonly string[]) {
  const { folder, remove } = folderWith({});
  put(join(folder, 'a'), before);
  put(join(folder, 'b'), after);
  const text = premortem(['diff', 'a', 'b', '--today', '2026-11-24', ...args], { cwd: folder });
  const json = premortem(['diff', 'a', 'b', '--today', '2026-11-24', ...args, '-f', 'json'], { cwd: folder });
  remove();
  return { ...text, json: JSON.parse(json.stdout) };
}

long(test)('a worse outage with a new ignore comment is reported as accepted and worse, not as fixed, and passes', () => {
  const { stdout, status, json } = diff(files(2), files(4, ACCEPTS));
  assert.is(status, 0, stdout);
  assert.match(stdout, /^restart-dns on small: .*a DNS outage gets worse \(it lasts \d+m, was \d+m.*\), accepted in this change/m);
  assert.match(
    stdout,
    /^ {2}accepted plan\.yaml:\d+:\d+: error .*: it lasts .*, was .*; accepted in this change at plan\.yaml:\d+ \(sre\): known to all \[outage\/dns-resolution\]$/m,
  );
  assert.match(stdout, /^\d+ findings accepted in this change, not fixed: \d+ GETS? WORSE\.$/m);
  assert.not.match(stdout, /^ {2}gone .*\[outage\/|outage is gone|no prediction changes/m);
  const [dns] = json.differences[0].accepted.filter(({ after }: { after: { rule: string } }) => after.rule === 'outage/dns-resolution');
  assert.equal([dns.by, dns.known, dns.reason, json.summary.gone], ['comment', false, 'known to all', 0]);
  assert.ok(dns.after.impact.seconds > dns.before.impact.seconds && json.summary.acceptedWorse > 0);
  assert.is(diff(files(2), files(4)).status, 1, 'without it');
});

test('a new ignore comment or a first baseline that accepts unchanged findings is reported, and is not worse', () => {
  const comment = diff(files(2), files(2, ACCEPTS));
  assert.is(comment.status, 0);
  assert.match(comment.stdout, /^restart-dns on small: accepts outage\//m);
  assert.match(comment.stdout, /^\d+ findings accepted in this change, not fixed\.$/m);
  const { folder, remove } = folderWith({});
  put(join(folder, 'a'), files(2));
  premortem(['baseline', 'write'], { cwd: join(folder, 'a') });
  put(join(folder, 'b'), files(2));
  const begun = premortem(['diff', 'b', 'a', '-f', 'json'], { cwd: folder });
  put(join(folder, 'b'), files(1));
  const worse = premortem(['diff', 'b', 'a'], { cwd: folder });
  remove();
  assert.is(begun.status, 0, begun.stdout);
  assert.is(worse.status, 1, 'a baseline gives no reason for what gets worse with it');
  assert.match(worse.stdout, /a DNS outage gets worse .*, accepted in this change/);
  const { summary } = JSON.parse(begun.stdout);
  assert.ok(summary.accepted > 2);
  assert.equal([summary.gone, summary.acceptedWorse], [0, 0]);
});

long(test)('an accepted finding that gets worse is reported; removing a suppression reveals its findings', () => {
  const worse = diff(files(2, ACCEPTS), files(4, ACCEPTS));
  assert.is(worse.status, 0);
  assert.match(worse.stdout, /a DNS outage gets worse \(.*\), accepted before/);
  assert.match(worse.stdout, /^\d+ findings? accepted before: \d+ GETS? WORSE\.$/m);
  const plan = files(2, ACCEPTS)['plan.yaml'];
  const copied = diff(files(2, ACCEPTS), { ...files(2), 'plan.yaml': `${plan}---\n${plan.replace('restart-dns', 'again')}` });
  assert.match(copied.stdout, /^again on small: is new: .*a new DNS outage, .*, accepted in this change/m);
  const opened = diff(files(2, ACCEPTS), files(2));
  assert.is(opened.status, 1);
  assert.match(opened.stdout, /^ {2}open +plan\.yaml.*no longer accepted \[outage\/dns-resolution\]/m);
  assert.match(opened.stdout, /^0 new, 0 worse, .*\d+ no longer accepted/m);
});

long(test)('a change that relaxes failOn, severity or disable is still checked with the previous settings', () => {
  const never = diff(files(2), { ...files(4), 'premortem.yaml': 'failOn: never\n' });
  assert.is(never.status, 1);
  assert.match(
    never.stdout,
    /^This change relaxes the threshold: failOn goes from error to never for .*; the stricter one applies here\.$/m,
  );
  for (const config of ['severity: { outage/dns-resolution: info }', 'disable: [outage/*]']) {
    const { status, stdout } = diff(files(2), { ...files(4), 'premortem.yaml': `failOn: error\n${config}\n` });
    assert.is(status, 1, config);
    assert.match(stdout, /a DNS outage gets worse .*, (set to info|disabled) in this change/);
    assert.not.match(stdout, /outage is gone|is reduced|info, was info/);
    assert.match(stdout, /under the configuration before this change still/);
  }
  const before = { 'premortem.yaml': 'failOn: never\n' };
  assert.is(diff({ ...files(2), ...before }, { ...files(4), ...before }).status, 0, 'it was so before');
  assert.is(diff(files(2), { ...files(4), ...before }, '--fail-on', 'never').status, 0, 'whoever calls it says so');
  const locked = diff({ ...files(2), 'premortem.yaml': 'locked: [outage/*]\n' }, files(4, ACCEPTS));
  assert.is(locked.status, 1, 'unlocked and accepted in one change');
});

long(test)('a baseline grows if it is rewritten with larger figures, edited or moved, but not by prune or a renamed step', () => {
  const { folder, remove } = folderWith({});
  const [a, b] = [join(folder, 'a'), join(folder, 'b')];
  const compare = () => premortem(['diff', 'a', 'b', '-q'], { cwd: folder });
  const NAME = 'premortem-baseline.json';
  try {
    put(a, files(2));
    premortem(['baseline', 'write'], { cwd: a });
    put(b, files(4));
    premortem(['baseline', 'write'], { cwd: b });
    const anew = compare();
    assert.is(anew.status, 1);
    assert.match(
      anew.stdout,
      /accepts more of outage\/\S+ than before \(it lasts .*\), and of \d+ more .*: it can only shrink \[suppression\/grown\]/,
    );
    assert.match(anew.stdout, /a DNS outage gets worse .*, accepted before/);
    assert.not.match(anew.stdout, /no prediction changes/);
    put(b, { 'premortem.yaml': 'baseline: known.json\n' });
    renameSync(join(b, NAME), join(b, 'known.json'));
    assert.match(compare().stdout, /suppression\/grown/, 'under another name');

    const text = readFileSync(join(a, NAME), 'utf8');
    for (const [from, to] of [
      [/"seconds": \d+/, '"seconds": 99999'],
      [/"total": \d+/, '"total": 99999'],
      [/"severity": "warning"/, '"severity": "error"'],
      [/,\s*"together": [\d.]+/, ''],
    ] as const) {
      const raised = text.replace(from, to);
      assert.is.not(raised, text, String(from));
      put(b, { ...files(2), 'premortem.yaml': '', [NAME]: raised });
      assert.match(compare().stdout, /suppression\/grown/, String(from));
    }
    const lowered = text.replace(/"seconds": (\d)/, '"seconds": 0');
    put(b, { [NAME]: lowered });
    assert.not.match(compare().stdout, /suppression\/grown/);
    put(b, { 'plan.yaml': files(2)['plan.yaml'].replace('id: first', 'id: masters') });
    rmSync(join(b, NAME));
    premortem(['baseline', 'write'], { cwd: b });
    assert.not.match(compare().stdout, /suppression\/grown/, 'another id');
  } finally {
    remove();
  }
});

long(test)('lint --changed-since sees a baseline that was raised', () => {
  const { folder, remove } = folderWith(files(2));
  const NAME = join(folder, 'premortem-baseline.json');
  const since = () => premortem(['lint', '--changed-since', 'HEAD', '-f', 'concise'], { cwd: folder });
  try {
    premortem(['baseline', 'write'], { cwd: folder });
    repository(folder);
    assert.not.match(since().stdout, /suppression\/grown/);
    writeFileSync(NAME, readFileSync(NAME, 'utf8').replace(/"seconds": \d+/, '"seconds": 99999'));
    const raised = since();
    assert.is(raised.status, 1);
    assert.match(raised.stdout, /premortem-baseline\.json:\d+:\d+: error the baseline accepts more of .* \[suppression\/grown\]/);
  } finally {
    remove();
  }
});

long(test)('a plan that the change makes unreadable is reported first, and its findings do not count as fixed', () => {
  const { stdout, status, json } = diff(files(2), { ...files(2), 'plan.yaml': `${files(2)['plan.yaml']}  x: [\n` });
  assert.is(status, 2);
  assert.not.match(stdout, /^ {2}gone|is gone/m);
  assert.match(stdout, /^plan\.yaml CANNOT BE READ after the change: .*\n1 new, 0 worse, 0 better, 0 gone/m);
  assert.equal([json.unread, json.differences[0].unread], [[{ side: 'after', file: 'plan.yaml' }], 'after']);
  const facts = diff(files(2), { ...files(2), 'inventory.yaml': 'nodes: [' });
  assert.not.match(facts.stdout, /^ {2}(gone|better)|is gone|removed/m);
  const mended = diff({ ...files(2), 'plan.yaml': 'kind: [' }, files(2));
  assert.match(mended.stdout, /^plan\.yaml could not be read before the change: its current findings count as new\.$/m);
  assert.is(mended.status, 1);
});

long(test)('a comment on one of two locations is reported as accepted, and nothing counts as fixed', () => {
  const before = { ...files(1), 'inventory.yaml': FRAGILE };
  const comment = '# premortem-ignore: dns/replicas-on-control-plane -- moves next week';
  const after = { ...before, 'inventory.yaml': FRAGILE.replace(/^(.*coredns-a.*)$/m, `$1 ${comment}`) };
  const { differences, summary } = diff(before, after).json;
  const accepted = differences[0].accepted.map(({ before, after, reason }) => [before?.rule, after.location.line, reason]);
  assert.equal(accepted, [['dns/replicas-on-control-plane', 22, 'moves next week']]);
  assert.equal([summary.new, summary.gone, summary.better], [0, 0, 0]);
});

test.run();
