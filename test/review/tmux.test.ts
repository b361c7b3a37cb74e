/** Reviews the published incident in a real terminal, and checks that the terminal is restored afterwards. */
import { cpSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, premortem, root } from '../cli/premortem.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { hasTmux, openTmux, pick, type Session } from './tmux.js';

const real = suite<{ folder: string; session: Session | undefined }>('a session in tmux');

real.before.each((context) => {
  context.folder = mkdtempSync(join(tmpdir(), 'premortem-'));
  cpSync(join(root, 'examples/master-reboot'), context.folder, { recursive: true });
});
real.after.each(({ folder, session }) => {
  session?.close();
  rmSync(folder, { recursive: true, force: true });
});

const test = requires(real, 'tmux', hasTmux);

const review = `${process.execPath} ${entry} review plan.yaml --today 2026-11-24; echo left with $?`;

/** The terminal is as it was found: the other screen is gone, the cursor is there, what is typed is shown. */
async function assertTerminalRestored(session: Session, status: number): Promise<void> {
  const screen = await session.wait(new RegExp(`left with ${status}`));
  assert.not.match(screen, /Findings/);
  assert.is(session.ask('#{alternate_on} #{cursor_flag}'), '0 1');
  session.type('echo typed-$((40+2))');
  session.keys('Enter');
  assert.match(await session.wait(/typed-42/), /echo typed-/, 'what is typed is shown');
}

test('opens the incident, tries serviceDownAction reset, accepts a finding with a reason and quits', async (context) => {
  const session = openTmux(review, { columns: 120, rows: 40, cwd: context.folder });
  context.session = session;
  assert.match(await session.wait(/\[1 Findings\]/), /> error +DNS lookups fail on ~42 of 63 nodes/);
  session.keys('Enter');
  await session.wait(/STEP BY STEP/);
  session.keys('4');
  await session.wait(/\[4 What if\]/);
  await session.wait(/\[ \] set Action On Service Down to Reject/);
  await session.choose(/\[ \] set Action On Service Down to Reject/);
  session.keys('Space');
  const tried = await session.wait(/GONE +DNS lookups fail/);
  assert.match(tried, /STAYS +at least 1 node may become NotReady/);
  assert.match(tried, /AS WRITTEN.*WITH/);
  session.keys('1', 'o');
  const without = await session.wait(/^(?![^]*DNS lookups fail on)[^]*WITH 1 CHANGE/);
  assert.match(without, /kubelet v1\.18\.6 on 63 nodes can stay NotReady/);
  session.keys('o');
  await session.wait(/DNS lookups fail on/);
  session.keys('/');
  session.type('replicas-on-control');
  session.keys('Enter');
  await session.wait(/1\/1 of \d+ findings/);
  session.keys('a');
  await session.wait(/reason \(needed\)/);
  session.type('moved in change OPS-7');
  session.keys('Enter');
  session.type('team-dns');
  session.keys('Enter', 'Enter', 'Enter', 'Enter');
  await session.wait((screen) => screen.replaceAll(/\s/g, '').includes('owner:team-dns}'));
  assert.not.ok(existsSync(join(context.folder, 'premortem.yaml')), 'nothing is written before it is confirmed');
  session.keys('y');
  await session.wait(/written: premortem\.yaml/);
  session.keys('q');
  await session.wait(/unsaved/);
  session.keys('q');
  await assertTerminalRestored(session, 0);
  assert.is(
    readFileSync(join(context.folder, 'premortem.yaml'), 'utf8'),
    'ignores:\n  - { rule: dns/replicas-on-control-plane, plan: "plan.yaml#reboot-masters", cluster: prod-a, finding: f1b7b6ecde66aaa6ac45a3d35b850001, severity: warning, reason: moved in change OPS-7, owner: team-dns }\n',
  );
});

test('reacts to saved files and terminal resizing, and Ctrl-C restores the terminal', async (context) => {
  const session = openTmux(review, { columns: 80, rows: 24, cwd: context.folder });
  context.session = session;
  await session.wait(/DNS lookups fail on/);
  session.resize(120, 40);
  await session.wait(/outage\/dns-resolution/);
  session.resize(60, 16);
  await session.wait(/^Enter open {2}w what if(?:(?!s sort).)*$/m);
  const inventory = join(context.folder, 'inventory.yaml');
  writeFileSync(inventory, readFileSync(inventory, 'utf8').replace('serviceDownAction: none', 'serviceDownAction: reset'));
  await session.wait(/^(?![^]*DNS lookups fail on)[^]*reloaded/);
  const plan = join(context.folder, 'plan.yaml');
  renameSync(plan, `${plan}.away`);
  await session.wait(/cannot read plan\.yaml/);
  writeFileSync(plan, 'kind: [');
  await session.wait(/never closed/);
  renameSync(`${plan}.away`, plan);
  await session.wait(/^(?![^]*never closed)[^]*the API may be unavailable/);
  session.keys('C-c');
  await assertTerminalRestored(session, 0);
});

/** A plan of which much is unknown: what it does takes seconds to play. */
function longPlan(folder: string): void {
  const inventory = readFileSync(join(folder, 'inventory.yaml'), 'utf8');
  writeFileSync(
    join(folder, 'inventory.yaml'),
    inventory.replace(/ +(serviceDownAction|keepAliveInterval|keepAlivesRefreshIdle):.*\n/g, '').replace(/ +tcp:\n/, ''),
  );
  const steps = ['master-3', 'master-1', 'master-2', 'worker-1', 'worker-2'].map(
    (node) => `    - { id: reboot-${node}, action: reboot, node: ${node} }\n`,
  );
  const plan = readFileSync(join(folder, 'plan.yaml'), 'utf8');
  writeFileSync(join(folder, 'plan.yaml'), `${plan.slice(0, plan.indexOf('  steps:'))}  steps:\n${steps.join('')}`);
}

long(test)('keys work during a long simulation, and Ctrl-C restores the terminal', async (context) => {
  longPlan(context.folder);
  const session = openTmux(review, { columns: 100, rows: 30, cwd: context.folder });
  context.session = session;
  await session.wait(/^> error/m);
  session.keys('4', '+');
  await session.wait(/^try: /m);
  session.type('lose master-2 at reboot-master-1');
  session.keys('Enter');
  await session.wait(/with 1 change/);
  session.keys('2');
  await session.wait(/\[2 Timeline\]/);
  session.keys('C-c');
  await assertTerminalRestored(session, 0);
});

test('a signal restores the terminal', async (context) => {
  const session = openTmux(review, { columns: 80, rows: 24, cwd: context.folder });
  context.session = session;
  await session.wait(/DNS lookups fail on/);
  const shell = Number(session.ask('#{pane_pid}'));
  const children = readFileSync(`/proc/${shell}/task/${shell}/children`, 'utf8').trim().split(' ').map(Number);
  for (const child of children) process.kill(child, 'SIGTERM');
  await assertTerminalRestored(session, 143);
});

long(test)('Ctrl-Z restores the terminal until the shell resumes the job', async (context) => {
  const session = openTmux(review, { columns: 80, rows: 24, cwd: context.folder });
  context.session = session;
  await session.wait(/DNS lookups fail on/);
  session.keys('j', 'C-z');
  assert.not.match(await session.wait(/Stopped/), /Findings/);
  assert.is(session.ask('#{alternate_on}'), '0');
  session.type('fg');
  session.keys('Enter');
  await session.wait(/^> cause +└ apiserver-vip/m);
  session.keys('q');
  await session.wait(/^\$ ?$/m);
  assert.is(session.ask('#{alternate_on} #{cursor_flag}'), '0 1');
});

test('a crash restores the terminal and prints the error', async (context) => {
  const script = join(context.folder, 'crash.mts');
  const terminal = JSON.stringify(join(root, 'src/cli/terminal/terminal.ts'));
  writeFileSync(
    script,
    `import { enterFullScreen } from ${terminal};\nenterFullScreen();\nprocess.stdin.setRawMode(true);\nsetTimeout(() => { throw new Error('a crash'); }, 100);\n`,
  );
  const session = openTmux(
    `${process.execPath} --import ${join(root, 'node_modules/tsx/dist/esm/index.mjs')} ${script}; echo left with $?`,
    {
      columns: 80,
      rows: 24,
      cwd: root,
    },
  );
  context.session = session;
  assert.match(await session.wait(/left with 1/), /Error: a crash/);
  await assertTerminalRestored(session, 1);
});

test('a snapshot opens on its nodes, and after t drainable accepts the node', async (context) => {
  const cwd = join(context.folder, 'shop');
  cpSync(join(root, 'examples/shop/cluster.yaml'), join(cwd, 'cluster.yaml'));
  const drainable = () => premortem(['drainable', 'worker-3'], { cwd });
  assert.is(drainable().status, 1);
  const session = openTmux(`${process.execPath} ${entry} review; echo left with $?`, { columns: 140, rows: 30, cwd });
  context.session = session;
  await session.wait(/> worker-3 +data loss/);
  session.keys('Enter');
  await session.wait(/2 pods move/);
  session.resize(80, 24);
  await session.wait(/^\[6 Nodes\].*\n.*\n.*\n> worker-3 is not safe to drain now/);
  session.keys('Escape');
  await session.wait(/NODE +RESULT/);
  session.keys('t');
  await pick(session, /tolerate the loss/, 'a cache: #1');
  await pick(session, /tolerate \w+ of downtime/, 'a cache: #1');
  session.keys('W');
  await session.wait((screen) => screen.replaceAll(/\s/g, '').includes('reason:"acache:#1"}'));
  session.keys('y');
  await session.wait(/written: /);
  session.keys('6');
  await session.wait(/> worker-3 +safe .*tolerated/);
  session.keys('q');
  await assertTerminalRestored(session, 0);
  const { status, stdout } = drainable();
  assert.is(status, 0);
  assert.match(stdout, /tolerated:\s+a\s+cache:\s+#1/);
});

test('a script opens on its text, and the editor gets the terminal and the line', async (context) => {
  const cwd = join(context.folder, 'shop');
  cpSync(join(root, 'examples/shop/cluster.yaml'), join(cwd, 'cluster.yaml'));
  writeFileSync(join(cwd, 'p.sh'), 'kubectl cordon worker-8\n./chat.sh\n./cmdb.py\nkubectl uncordon worker-8\n');
  writeFileSync(join(cwd, 'editor'), 'echo "editing $*"; read -r text; sed -i "${1#+}s/.*/$text/" "$2"\n');
  const session = openTmux(`EDITOR='sh editor' ${process.execPath} ${entry} review p.sh cluster.yaml; echo left with $?`, {
    columns: 80,
    rows: 24,
    cwd,
  });
  context.session = session;
  await session.wait(/>\? +2 unknown +\.\/chat\.sh/);
  session.keys('h');
  await session.wait(/>\? +4 unknown +\.\/cmdb\.py/);
  session.keys('e');
  await session.wait(/editing \+3 p\.sh/);
  session.type('kubectl get nodes');
  session.keys('Enter');
  await session.wait(/NO IMPACT PREDICTED[^]* 4 reads +kubectl get nodes/);
  session.keys('W', 'y');
  await session.wait(/written: p\.sh/);
  session.keys('q');
  await assertTerminalRestored(session, 0);
  assert.match(readFileSync(join(cwd, 'p.sh'), 'utf8'), '# premortem: changes nothing in the cluster\n./chat.sh\nkubectl get nodes\n');
});

test('answers a question for all runbooks, and saves the row', async (context) => {
  const cwd = join(context.folder, 'shop');
  cpSync(join(root, 'examples/shop/cluster.yaml'), join(cwd, 'cluster.yaml'));
  writeFileSync(join(cwd, 'p.sh'), 'kubectl cordon worker-8\n./chat.sh\nkubectl uncordon worker-8\n');
  const session = openTmux(`${process.execPath} ${entry} review p.sh cluster.yaml`, { columns: 80, rows: 24, cwd });
  context.session = session;
  await session.wait(/E everywhere/);
  session.keys('E', 'Enter');
  await session.wait(/NO IMPACT PREDICTED/);
  session.keys('W', 'y');
  await session.wait(/written: .*premortem\.yaml/);
  assert.match(readFileSync(join(cwd, 'premortem.yaml'), 'utf8'), '{ run: "./chat.sh *", does: changes nothing in the cluster }');
});

real.run();
