/** The approver signs the user's own plan, and every suggested command acts on it. */
import { createHash } from 'node:crypto';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, filesOf, run } from '../engine/decision/cluster.js';
import { long } from '../long.js';

const test = suite('the page of a runbook');

const SCRIPT = `#!/usr/bin/env bash
set -euo pipefail
export PGPASSWORD='hunter2hunter2'
# premortem: skip
./rotate-keys.sh --all
for n in worker-1 worker-2; do
  kubectl --context prod drain "$n" --ignore-daemonsets \\
    --timeout=7m
  # premortem: { action: reboot, node: $n }
  ./bmc.sh cycle "$n"
  sleep 75
  kubectl --context prod uncordon "$n"
done
`;
const ENTRY = { rule: 'outage/service-unreachable', target: 'shop/api', downtime: '14m', severity: 'warning', reason: 'agreed' };
const FILES = { ...filesOf([app('shop/api', [1])], { ignores: [ENTRY] }), 'patch.sh': SCRIPT };

const pages = new Map();
function pageOf(format: string): string {
  if (!pages.has(format)) pages.set(format, run(FILES, 'lint', 'patch.sh', '--no-mitigations', '-f', format).stdout);
  return pages.get(format);
}
const plain = (html: string) => html.replaceAll('&quot;', '"').replaceAll('&#39;', "'");
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ');

for (const format of ['ticket', 'markdown', 'html'])
  test(`${format} has each line of the plan in order, and no credential`, () => {
    const page = plain(pageOf(format));
    const lines = SCRIPT.trimEnd().split('\n');
    const offsets = lines.flatMap((line, index) => (line.includes('hunter2') ? [] : page.indexOf(`${index + 1} | ${line}`)));
    assert.ok(
      offsets.every((offset, index) => offset > (offsets[index - 1] ?? -1)),
      page,
    );
    assert.not.match(page, /hunter2|kubectl drain worker/);
  });

test('the opening says what is done at what pace, and what is granted', () => {
  const opening = oneLine(pageOf('ticket').split('\nCHANGE ')[0]);
  assert.match(opening, 'drains, reboots and uncordons worker-1 and worker-2 - disrupts one node at a time');
  assert.match(opening, /Predicted at worst: downtime \w+\. Granted: downtime 14m\. Reason: agreed/);
  assert.match(opening, 'patch.sh:4: premortem: skip ./rotate-keys.sh --all - patch.sh:9: premortem: { action: reboot');
});

test('the digest is that of the file, unless it would confirm a guess at a credential', () => {
  const digestIn = (text: string) => {
    const page = run({ ...filesOf([]), 'p.sh': text }, 'lint', 'p.sh', '--no-mitigations', '-f', 'ticket').stdout;
    return /p\.sh: the plan \(sha256 (.*?)\)/.exec(oneLine(page))?.[1];
  };
  const text = 'kubectl cordon worker-1\nkubectl uncordon worker-1\n';
  assert.is(digestIn(text), createHash('sha256').update(text).digest('hex').slice(0, 12));
  const [first, second] = ['hunter2a', 'hunter2b'].map((password) => digestIn(`PGPASSWORD=${password}\n${text}`));
  assert.equal([first, first.endsWith('with credentials masked')], [second, true]);
});

test('each open risk names its own line', () => {
  const files = { ...filesOf([]), 'p.sh': 'ssh worker-1 /opt/a.sh\nssh worker-2 /opt/b.sh\n' };
  const page = run(files, 'lint', 'p.sh', '--no-mitigations', '-f', 'ticket').stdout;
  assert.equal(page.match(/(?<=input\/plan at )p\.sh:\d/g).sort(), ['p.sh:1', 'p.sh:2']);
});

test('a loop has one card for each line, with its nodes, and then its rollback', () => {
  const steps = pageOf('ticket').split('\nSTEPS\n')[1];
  assert.is(steps.match(/\$ kubectl --context prod drain/g).length, 1);
  assert.match(steps, /for worker-1 and worker-2\n +\$ kubectl .* --ignore-daemonsets \\\n +--timeout=7m\n +roll back:/);
  assert.match(steps, /node: \$n \}\n +\.\/bmc\.sh cycle/);
});

test('nodes that are drained before the last is back count as in progress', () => {
  const files = {
    ...filesOf([]),
    'p.sh':
      'for n in worker-1 worker-2; do kubectl drain $n --ignore-daemonsets; done\nfor n in worker-1 worker-2; do kubectl uncordon $n; done\n',
  };
  assert.match(run(files, 'lint', 'p.sh', '--no-mitigations', '-f', 'ticket').stdout, 'up to 2 nodes in progress at once');
});

test('suggested commands keep the arguments of the run', () => {
  const files = {
    ...filesOf([app('shop/api', [1])]),
    'p.sh': 'set -e\nkubectl drain worker-1 --ignore-daemonsets\nssh "$HOST" reboot\nkubectl uncordon worker-1\n',
  };
  const report = oneLine(run(files, 'lint', 'p.sh', '--fail-on', 'review-first', '--var', 'A=b').stdout.replaceAll('\\\n', ''));
  assert.match(report, /Next: premortem review p\.sh [^$]*--var A=b/);
  assert.match(report, /and run: premortem lint .*?--fail-on review-first .*?p\.sh .*?--var HOST=VALUE --var A=b/);
  assert.match(oneLine(run(files, 'drainable', 'cluster.json').stdout), /Details: premortem drainable worker-1 cluster\.json/);
});

test('premortem.yml is refused, unless it is no configuration', () => {
  const lint = (text: string) => run({ ...filesOf([]), 'p.sh': 'kubectl get nodes\n', 'premortem.yml': text }, 'lint', 'p.sh');
  const { status, stderr } = lint('failOn: review-first\n');
  assert.equal([status, /premortem\.yml looks like a configuration/.test(stderr)], [2, true]);
  assert.not.match(lint('on: push\njobs: {}\n').stderr, 'looks like a configuration');
});

long(test)('an output file with the extension of another format gets a note', () => {
  const notes = (...args: string[]) => run(FILES, 'lint', 'patch.sh', '--no-mitigations', '-o', 'report.html', ...args).stderr;
  assert.match(notes(), /report\.html.* as plain text .* add -f html/);
  assert.not.match(notes('-f', 'html'), 'plain text');
});

test('the page to sign has one table with lost data first, whole commands as code, and each comment', () => {
  const lengthy = './cmdb-update.py --host worker-1 --state patched --source `monthly-run`';
  const comments = Array.from({ length: 9 }, (_, n) => `./chat-${n}.sh # premortem: changes nothing in the cluster`);
  const cache = app('shop/cache', [1], { spec: { volumes: [{ name: 'data', emptyDir: {} }] } });
  const ignores = [{ rule: 'outage/irreversible-loss', reason: 'a `cache`' }];
  const script = [lengthy, ...comments, 'kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data', 'kubectl uncordon worker-1'];
  const files = {
    ...filesOf([cache], { ignores, workloads: [{ namespace: 'shop', name: 'cache', losesData: true }] }),
    'p.sh': script.join('\n'),
  };
  const [header] = /<header>[^]*<\/header>/.exec(run(files, 'lint', 'p.sh', '--no-mitigations', '-f', 'html').stdout);
  assert.is(header.split('<table').length, 2);
  assert.match(header, /<tbody>\n<tr class="accepted data-loss">.*Reason: a `cache`/);
  assert.match(header, `<pre><code>${lengthy}</code></pre>`);
  assert.is(header.split('premortem: changes nothing in the cluster').length, 10);
});

test('the ticket has one count of steps', () => {
  assert.is(oneLine(pageOf('ticket')).match(/[:,] \d+ steps/g).length, 1);
});

test.run();
