/** Reviews of real files: trying and saving changes, accepting findings, and reloading edited files. */
import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync, existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { finishPendingWork } from '../../src/review/pending-work.js';
import { answer, openPlain } from '../../src/review/plain.js';
import { rowsOf } from '../../src/review/proposals.js';
import { DISPLAY } from './open.js';
import { view } from '../../src/review/view.js';
import { press } from '../../src/review/press.js';
import { begin, shown, type State } from '../../src/review/state.js';
import { hostOf, EXAMPLE, LARGE, NO_LISTENER, pressed, screen, SMALL, stateOf } from './open.js';
import { long } from '../long.js';

const session = suite<{ folder: string }>('a review of real files');

session.before.each((context) => {
  context.folder = mkdtempSync(join(tmpdir(), 'premortem-'));
  cpSync(EXAMPLE, context.folder, { recursive: true });
});
session.after.each(({ folder }) => rmSync(folder, { recursive: true, force: true }));

const rules = (state: State) => shown(state).report.findings.map(({ rule }) => rule);
const RESET = 'set Action On Service Down to Reject on apiserver-vip';

/** What if, with the proposal of these words chosen. */
async function choose(state: State, words: string, host: ReturnType<typeof hostOf>): Promise<State> {
  const open = await pressed(state, '4 g', host);
  const row = rowsOf(open).findIndex((one) => one.words === words);
  assert.ok(row >= 0, words);
  return pressed(open, 'j '.repeat(row), host);
}

long(session)(
  'trying serviceDownAction reset removes the DNS outage but not the kubelet finding, and saving adds only a step',
  async ({ folder }) => {
    const host = hostOf(join(folder, 'plan.yaml'));
    const start = await stateOf(host, LARGE);
    assert.ok(rules(start).includes('outage/dns-resolution'));
    const tried = await pressed(await choose(start, RESET, host), "' '", host);
    assert.is(tried.tries.length, 1);
    const there = await pressed(tried, 'o', host);
    assert.not(rules(there).includes('outage/dns-resolution'));
    assert.ok(rules(there).includes('kubelet/dead-connection-pool'));
    assert.match(screen(tried), /GONE +DNS lookups fail/);
    assert.match(screen(tried), /AS WRITTEN.*WITH/);
    const before = readFileSync(join(folder, 'plan.yaml'), 'utf8');
    const diff = await pressed(tried, 'W', host);
    assert.match(screen(diff), /\+.*serviceDownAction: reset/);
    assert.is(readFileSync(join(folder, 'plan.yaml'), 'utf8'), before, 'nothing is written before it is confirmed');
    await pressed(diff, 'n', host);
    assert.is(readFileSync(join(folder, 'plan.yaml'), 'utf8'), before, 'nor where it is refused');
    writeFileSync(join(folder, 'plan.yaml'), `${before}# somebody else\n`);
    const refused = await pressed(diff, 'y', host);
    assert.match(refused.notice?.text ?? '', /has changed on disk/);
    assert.is(readFileSync(join(folder, 'plan.yaml'), 'utf8'), `${before}# somebody else\n`);
    writeFileSync(join(folder, 'plan.yaml'), before);
    const saved = await pressed(diff, 'y', host);
    assert.is(readFileSync(join(folder, 'plan.yaml'), 'utf8').replace(/ {4}- id: set-serviceDownAction\n(?: {6}.*\n)+/, ''), before);
    assert.equal(saved.tries, []);
    assert.not(rules(saved).includes('outage/dns-resolution'));
  },
);

session('the open finding keeps its scroll position when the search for fixes finishes', async ({ folder }) => {
  const host = hostOf(join(folder, 'plan.yaml'));
  const subject = await host.open().simulate(NO_LISTENER);
  const opened = begin(subject, SMALL, DISPLAY);
  assert.ok(subject.search, 'the screens open before');
  const reading = ['enter', 'tab', 'tab'].reduce((state, key) => press(state, key).state, opened);
  const found = { ...reading, subject: await subject.search!(NO_LISTENER) };
  assert.is(screen(found), screen(reading));
  const end = ['enter', 'G'].reduce((state, key) => press(state, key).state, opened);
  assert.match(screen({ ...end, size: { columns: 80, rows: 300 } }), /WHAT HELPS\n {2}searching/);
  assert.match(screen({ ...end, subject: found.subject, size: { columns: 80, rows: 300 } }), /WHAT HELPS {2}\(w: try them\)\n {2}- /);
});

long(session)('combines a wait and a host failure as what-if changes, and rejects an invalid one', async ({ folder }) => {
  const host = hostOf(join(folder, 'plan.yaml'));
  const start = await pressed(
    await stateOf(host, LARGE),
    "4 + 'wait 40m after reboot-master-3' enter + 'lose master-2 at reboot-master-1' enter",
    host,
  );
  assert.is(start.tries.length, 2);
  assert.ok(start.tried!.report.timelines[0]!.duration.likely > 45 * 60_000);
  const wrong = await pressed(start, "+ 'set loadBalancers/apiserver-vip/serviceDownAction rest' enter", host);
  assert.is(wrong.tries.length, 2);
  assert.ok(wrong.notice?.bad);
  const none = await pressed(start, 'd', host);
  assert.is(none.tried, undefined);
});

/** Reads the files again, as after they were saved. */
const reread = (state: State, host: ReturnType<typeof hostOf>): Promise<State> => finishPendingWork({ ...state, stale: 'saved' }, host);

/** One file with an inventory and a plan of one step. */
function small(folder: string): string {
  const file = join(folder, 'one', 'plan.yaml');
  cpSync('rules/dns/replicas-on-control-plane/bad.yaml', file);
  return file;
}

long(session)('saved files are reloaded, keeping the current screen and the what-if changes', async ({ folder }) => {
  const file = small(folder);
  const host = hostOf(file);
  const start = await pressed(await stateOf(host), 'j j enter', host);
  const looked = start.stack.at(-1);
  writeFileSync(file, `# a line more\n${readFileSync(file, 'utf8')}`);
  const next = await reread(start, host);
  assert.equal(next.stack.at(-1), looked);
  const trying = await pressed(next, "4 + 'set steps/reboot-cp-1/duration 9m' enter", host);
  assert.is(trying.tried!.report.timelines[0]!.duration.likely, 9 * 60_000);
  writeFileSync(file, readFileSync(file, 'utf8').replace('mode: graceful', 'mode: abrupt'));
  const again = await reread(trying, host);
  assert.is(again.tried!.report.timelines[0]!.duration.likely, 9 * 60_000);
  writeFileSync(file, 'kind: [');
  const broken = await reread(again, host);
  assert.ok(broken.subject.report.invalid);
  assert.type(screen(broken), 'string');
});

long(session)('every screen keeps its position while a file is temporarily unreadable, missing or renamed', async ({ folder }) => {
  const file = small(folder);
  writeFileSync(join(folder, 'one', 'premortem.yaml'), 'ignores:\n  - rule: input/unknown\n    reason: known\n');
  const text = readFileSync(file, 'utf8');
  for (const [keys, harm] of [
    ['/ dns enter j', () => writeFileSync(file, 'kind: [')],
    ['j enter tab j', () => rmSync(file)],
    ['2 n n j J', () => writeFileSync(file, '')],
    ['3 j J', () => renameSync(file, `${file}.bak`)],
    ["4 + 'set steps/reboot-cp-1/duration 9m' enter j J", () => writeFileSync(file, 'kind: [')],
    ["4 + 'set steps/reboot-cp-1/duration 9m' enter 1 o j enter", () => rmSync(file)],
    ["j a 'half a rea'", () => writeFileSync(file, '- [')],
    ["4 + 'set steps/reboot-cp-1/duration 9m' enter W", () => rmSync(file)],
    ['A', () => writeFileSync(file, 'kind: [')],
  ] as const) {
    const host = hostOf(file);
    const start = await pressed(await stateOf(host), keys, host);
    const { notice: _, ...before } = start;
    harm();
    const away = await reread(start, host);
    assert.is(view(away).length, away.size.rows, keys);
    assert.is(away.stack.at(-1)!.name, before.stack.at(-1)!.name, keys);
    writeFileSync(file, text);
    const { notice: __, ...after } = await reread(away, host);
    assert.is(screen(after), screen(before), keys);
  }
});

session('a missing --config file is reported, and the previous results stay on screen', async ({ folder }) => {
  const file = small(folder);
  const config = join(folder, 'own.yaml');
  writeFileSync(config, 'failOn: error\n');
  const host = hostOf(file, { config });
  const start = await pressed(await stateOf(host), 'j enter', host);
  renameSync(config, `${config}.bak`);
  const away = await reread(start, host);
  assert.match(away.notice?.text ?? '', /own\.yaml.*showing the previous results/);
  assert.is(away.subject, start.subject);
  renameSync(`${config}.bak`, config);
  assert.not((await reread(away, host)).notice?.bad);
});

long(session)('a finding can be accepted in a new configuration file or with an ignore comment', async ({ folder }) => {
  const file = small(folder);
  const host = hostOf(file);
  const rule = 'dns/replicas-on-control-plane';
  const listed = await pressed(await stateOf(host), `/ '${rule}' enter g`, host);
  const diff = await pressed(listed, "a 'one night only' tab 'me' tab 'OPS-7' tab '2027-01-31' enter enter", host);
  assert.is(diff.stack.at(-1)?.name, 'diff');
  const config = join(folder, 'one', 'premortem.yaml');
  assert.not(existsSync(config));
  const done = await pressed(diff, 'y', host);
  assert.match(done.notice?.text ?? '', /written/);
  assert.is(
    readFileSync(config, 'utf8').replace(/\w{32}/, 'ID'),
    `ignores:\n  - { rule: ${rule}, plan: "plan.yaml#patch", cluster: two-replicas, finding: ID, severity: warning, reason: one night only, owner: me, ticket: OPS-7, until: 2027-01-31 }\n`,
  );
  rmSync(config);
  const again = hostOf(file);
  const chosen = await pressed(await stateOf(again), `/ '${rule}' enter g`, again);
  const comment = await pressed(chosen, "a 'known' tab tab tab tab ' ' enter y", again);
  assert.match(comment.notice?.text ?? '', /plan\.yaml/);
  assert.match(
    readFileSync(file, 'utf8'),
    /^ *# premortem-ignore: dns\/replicas-on-control-plane cluster=two-replicas finding=\w{32} severity=warning -- known\n.*coredns-a/m,
  );
});

session('accepted findings are listed with their expiry date, and can be withdrawn after confirming the diff', async ({ folder }) => {
  const file = small(folder);
  const config = join(folder, 'one', 'premortem.yaml');
  const rule = 'dns/replicas-on-control-plane';
  const entry = `ignores:\n  - rule: ${rule}\n    reason: one night only\n    owner: me\n    until: 2026-11-30\n`;
  writeFileSync(config, `failOn: warning # strict\n${entry}`);
  const host = hostOf(file);
  const start = await stateOf(host);
  assert.not(rules(start).includes(rule));
  const listed = await pressed(start, 'A', host);
  assert.match(screen(listed), /1 expiring within two weeks/);
  assert.match(
    screen(listed),
    /accepted: one night only\n owner me, no ticket, expires 2026-11-30, in 6 days\n by the configuration, .*premortem\.yaml:3/,
  );
  const diff = await pressed(listed, 'D', host);
  assert.match(screen(diff), /1 finding comes back[^]*-ignores:/);
  assert.match(readFileSync(config, 'utf8'), /one night/, 'nothing is written before it is confirmed');
  const done = await pressed(diff, 'y', host);
  assert.is(readFileSync(config, 'utf8'), 'failOn: warning # strict\n');
  assert.ok(rules(done).includes(rule));
  assert.match(screen(done), /no accepted findings/);
  // The same of a comment.
  const text = readFileSync(file, 'utf8');
  const comment = await pressed(
    await pressed(await stateOf(host), `/ '${rule}' enter g`, host),
    "a 'known' tab tab tab tab ' ' enter y",
    host,
  );
  assert.not.equal(readFileSync(file, 'utf8'), text);
  await pressed(comment, 'A D y', host);
  assert.is(readFileSync(file, 'utf8'), text);
});

long(session)('secrets are masked in the diff, but written to the file unchanged', async ({ folder }) => {
  const file = small(folder);
  const secret = readFileSync(file, 'utf8').replace(
    '  steps:\n',
    '  steps:\n    - { id: by-hand, action: run, command: "./patch --password=hunter2", duration: 1m }\n',
  );
  writeFileSync(file, secret);
  const host = hostOf(file);
  const diff = await pressed(await stateOf(host, LARGE), "4 + 'set steps/reboot-cp-1/duration 9m' enter W", host);
  assert.match(screen(diff), /\+.*duration: 9m/);
  assert.match(screen(diff), /by-hand/);
  assert.not.match(screen(diff), /hunter2/);
  await pressed(diff, 'y', host);
  assert.is(readFileSync(file, 'utf8'), secret.replace('duration: 4m', 'duration: 9m'));
});

session('configured drills open like plans, and changes to their steps can be tried but not saved', async ({ folder }) => {
  for (const name of ['plan.yaml', 'README.md']) rmSync(join(folder, name));
  const none = await pressed(await stateOf(hostOf(folder)), '3', hostOf(folder));
  assert.match(screen(none), /list\s+drills\s+in\s+premortem\.yaml[^]*control-plane-reboots/);
  writeFileSync(join(folder, 'premortem.yaml'), 'drills: [dns-restarted]\n');
  const host = hostOf(folder);
  const start = await stateOf(host, LARGE);
  assert.match(screen(start), /dns-restarted on prod-a/);
  const tried = await pressed(start, "4 + 'set steps/replace-1/duration 9m' enter", host);
  assert.is(tried.tries.length, 1, tried.notice?.text);
  assert.ok(tried.tried!.report.timelines[0]!.duration.likely > start.subject.report.timelines[0]!.duration.likely);
  const saved = await pressed(tried, 'W', host);
  assert.match(screen(saved), /have\s+no\s+file/);
  assert.not(
    [...host.texts().keys()].some((file) => file.startsWith('drill:')),
    'nothing is watched that is in no file',
  );
  const both = await pressed(tried, "+ 'set loadBalancers/apiserver-vip/serviceDownAction reset' enter W", host);
  assert.match(screen(both), /Nothing can be saved[^]*NOT SAVED: set loadBalancers/);
  assert.not.match(screen(both), /drill:/);
});

long(session)('an export from the review is saved only after its diff is confirmed', async ({ folder }) => {
  const host = hostOf(small(folder));
  const ticket = await pressed(await stateOf(host), 'x enter', host);
  const text = ticket.stack.at(-1);
  assert.ok(text?.name === 'text');
  const file = join(folder, 'ticket.txt');
  const asked = await pressed(ticket, `W ctrl-u '${file}' enter`, host);
  assert.is(asked.stack.at(-1)?.name, 'diff');
  assert.not(existsSync(file));
  await pressed(asked, 'y', host);
  assert.is(readFileSync(file, 'utf8'), text.text);
  const json = (await pressed(await stateOf(host), 'x j j j enter', host)).stack.at(-1);
  assert.ok(json?.name === 'text' && json.text.startsWith('{'));
});

session('the line-based review can list, inspect, try, save and accept', async ({ folder }) => {
  const host = hostOf(join(folder, 'plan.yaml'));
  let talk = openPlain((await stateOf(host)).subject, DISPLAY);
  const ask = async (text: string) => {
    const { next, says } = await answer(talk, text, host);
    talk = next;
    return says;
  };
  assert.match(await ask('list dns'), /^1\. error: DNS lookups fail/);
  assert.match(await ask('1'), /STEP BY STEP/);
  assert.match(await ask('at 4m'), /AT T\+4m /);
  const aloud = await ask('1');
  assert.match(aloud, /^- .*inventory\.yaml line 36, none: T\+16s keeps client connections open/m);
  assert.not.match(aloud, /\^\^|-->/, 'nothing is drawn that is to be read aloud');
  const timeline = (await ask('timeline')).split('\n');
  assert.is(timeline[0], 'T+0s reboot-master-3 begins (reboot), until T+3m');
  assert.ok(
    timeline.some((text) =>
      /^T\+3m05s DNS lookups fail on ~21 nodes, 1 of 2 lookups, for nodes connected through master-3, until T\+6m25s$/.test(text),
    ),
  );
  assert.match(await ask('bars'), /\|\.\.\.\.:/);
  const changes = await ask('changes');
  const number = /^(\d+)\. set Action On Service Down/m.exec(changes)![1]!;
  assert.match(await ask(`try ${number}`), /^With 1 change: \d+ gone[^]*GONE +DNS lookups fail/);
  assert.match(await ask('with'), /^With 1 change\.\nDO NOT START/);
  assert.not.match(await ask('list dns-resolution'), /DNS lookups fail/);
  assert.match(await ask('without'), /^Without the trial changes/);
  assert.match(await ask('save'), /serviceDownAction: reset/);
  assert.match(await ask('no'), /nothing was written/);
  assert.not.match(readFileSync(join(folder, 'inventory.yaml'), 'utf8'), /serviceDownAction: reset/);
  await ask('drop');
  assert.match(await ask('accept 12 owner=me known'), /yes to write this/);
  assert.match(await ask('yes'), /written/);
  assert.match(readFileSync(join(folder, 'premortem.yaml'), 'utf8'), /reason: known/);
  assert.match(await ask('nonsense'), /Unknown command/);
  assert.ok((await answer(talk, 'quit', host)).over);
});

session.run();
