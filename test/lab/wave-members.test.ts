/** What premortem writes restores only the members of a real HAProxy that it has changed itself. The tests share the lab, and run in order. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { root } from '../cli/premortem.js';
import { locate } from '../kubernetes/procedure/stubs.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { BALANCER_HOST, type Balancer, startBalancer } from './scripts/balancer.js';
import { withTrigger } from './scripts/interruptions.js';
import { hasSshd } from './scripts/sshd.js';
import { type LoopLab, NODES, outcomeOf, startLoopLab } from './scripts/wave-loop.js';

const all = suite('lab: the members of a load balancer');
const reason = missing() ?? (hasSshd() && locate('haproxy') && locate('socat') ? undefined : 'no sshd, sudo, root, haproxy or socat');
const test = requires(all, `a control plane, sshd and HAProxy (${reason})`, !reason);
const ansibleTest = requires(all, 'the same, and ansible-playbook', !reason && locate('ansible-playbook') !== undefined);

const PAIR = NODES.slice(0, 2);
const finished = (reboots: string[]) => ({ status: 0, reboots, undrained: [], cordoned: [] });
let lab: LoopLab;
let balancer: Balancer;

const hostFile = (name: string): string => join(lab.hosts.folder, name);
const emit = (nodes: string[], language = 'shell', inputs = balancer.inputs): Promise<string> =>
  lab.emit([...nodes, ...inputs, '--prepare', '--max-wave', '1', '--fail-on', 'never'], language);

async function beginWith(...states: string[]): Promise<void> {
  await lab.reset();
  balancer.set(...states);
}

test('the script leaves a drained member drained, and a member in maintenance there', async () => {
  lab = await startLoopLab({ otherHosts: [BALANCER_HOST] });
  balancer = await startBalancer(lab);
  const script = await emit(PAIR);
  await beginWith('drain', 'maint', 'ready');
  const { status, output } = await lab.bash(script, ['--yes']);
  assert.equal([await outcomeOf(lab, status), balancer.states()], [finished(PAIR), ['DRAIN', 'MAINT', 'UP']], output);
  assert.match(output, 'web/worker-2:30080@balancer was disabled already');
  assert.not.match(output, 'state ready');
});

const MOMENTS = [
  ['ready', { call: 'state drain', isAfter: true }, 'KILL', 'UP'],
  ['ready', { call: 'state ready', isAfter: true }, 'INT', 'UP'],
  ['drain', { call: 'state maint', isAfter: true }, 'INT', 'DRAIN'],
  ['maint', { call: 'systemctl reboot' }, 'TERM', 'MAINT'],
] as const;

long(test)('a continued run knows how the first run found the member', async () => {
  const script = await emit(['worker-1']);
  for (const [before, moment, signal, after] of MOMENTS) {
    await beginWith(before, 'ready', 'ready');
    const first = await lab.bash(withTrigger(script, moment, `kill -${signal} 0; /bin/sleep 1`), ['--yes']);
    const { status, output } = await lab.bash(script, ['--yes', '--wait', '1m']);
    const result = [first.status === 0, await outcomeOf(lab, status), balancer.states()[0]];
    assert.equal(result, [false, finished(['worker-1']), after], `${first.output}\n---\n${output}`);
  }
});

long(test)('the last enabled member stays in its load balancer', async () => {
  const script = await emit(['worker-1']);
  await beginWith('ready', 'maint', 'drain');
  const { status, output } = await lab.bash(script, ['--yes']);
  assert.equal([status, await lab.cordoned(), balancer.states()], [1, [], ['UP', 'MAINT', 'DRAIN']], output);
  assert.match(output, 'No other member of web is known to be enabled');
});

long(test)('the operator is not asked to enable a member that was disabled already', async () => {
  await lab.reset();
  const script = await emit(['worker-1'], 'shell', balancer.inputs.slice(0, 2));
  const own = await lab.bash(script, ['--yes'], 'y\ny\ny\n');
  await lab.reset();
  const other = await lab.bash(script, ['--yes'], 'a\n');
  const enables = [own, other].map(({ output }) => /Confirmed: Enable/.test(output));
  assert.equal([own.status, other.status, enables], [0, 0, [true, false]], own.output + other.output);
});

long(test)('the script of 0.10.0 stops before a member that is disabled, and otherwise finishes', async () => {
  const released = readFileSync(join(root, 'test/released/maintenance-0.10.0/patch.sh'), 'utf8');
  const [settings] = (await emit(['worker-1'])).split('# shellcheck shell=bash');
  const script = settings.replace(/steps_version=\d+/, 'steps_version=4') + released.slice(released.indexOf('# shellcheck shell=bash'));
  await beginWith('drain', 'ready', 'ready');
  const stopped = await lab.bash(script, ['--yes']);
  assert.equal([stopped.status, lab.hosts.reboots, balancer.states()[0]], [1, [], 'DRAIN'], stopped.output);
  balancer.set('ready');
  const { status, output } = await lab.bash(script, ['--yes']);
  assert.equal([await outcomeOf(lab, status), balancer.states()[0]], [finished(['worker-1']), 'UP'], output);
});

long(ansibleTest)('a playbook restores only its own member, also after failed work', async () => {
  const playbook = await emit(PAIR, 'ansible');
  await beginWith('drain', 'ready', 'ready');
  writeFileSync(hostFile('worker-2.fails'), '');
  const failed = await lab.play(playbook, '-e', 'assume_yes=true');
  rmSync(hostFile('worker-2.fails'));
  assert.equal([failed.status, balancer.states()[1]], [2, 'MAINT'], failed.output);
  const { status, output } = await lab.play(playbook, '-e', 'assume_yes=true');
  assert.equal([await outcomeOf(lab, status), balancer.states()], [finished(PAIR), ['DRAIN', 'UP', 'UP']], output);
});

const member = (operation: string) => ({ action: 'lb-member', loadBalancer: 'web', member: 'worker-1', operation });
const PLAN = {
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ChangePlan',
  metadata: { name: 'plan' },
  spec: { steps: [member('disable'), { action: 'cordon', node: 'worker-1' }, { action: 'uncordon', node: 'worker-1' }, member('enable')] },
};

async function fixed(file: string, text: string, ...args: string[]): Promise<string> {
  writeFileSync(join(lab.cwd, file), text);
  const fix = 'premortem collect -o now.json >&2 && premortem fix now.json "$@" --fail-on never';
  const { status, stdout, output } = await lab.bash(fix, [file, ...balancer.inputs, ...args]);
  assert.is(status, 0, output);
  return stdout;
}

/** The runbook stops at a member that a colleague has disabled, and finishes once that is enabled. */
async function stopsOnlyIfDisabled(run: () => Promise<{ status: number; output: string }>): Promise<void> {
  balancer.set('maint', 'ready', 'ready');
  const stopped = await run();
  assert.equal([stopped.status === 0, balancer.states()[0], await lab.cordoned()], [false, 'MAINT', []], stopped.output);
  assert.match(stopped.output, 'is not known to be enabled on web');
  balancer.set('ready');
  const { status, output } = await run();
  assert.equal([status, balancer.states()[0]], [0, 'UP'], output);
}

long(test)('neither the steps nor the rollback of an emitted script enable such a member', async () => {
  await lab.reset();
  const script = await fixed('plan.json', JSON.stringify(PLAN), '--emit', 'shell');
  await stopsOnlyIfDisabled(() => lab.bash(script, [], 'y\n'.repeat(9)));
});

long(ansibleTest)('the same holds for an emitted playbook', async () => {
  const playbook = await fixed('plan.json', JSON.stringify(PLAN), '--emit', 'ansible');
  await stopsOnlyIfDisabled(() => lab.play(playbook));
});

long(test)('the same holds for the lines that a repair adds', async () => {
  await fixed('patch.sh', '#!/bin/bash\nset -e\nssh worker-1 sudo reboot\n', '--write');
  await stopsOnlyIfDisabled(() => lab.bash('bash patch.sh'));
});

all.after(async () => {
  balancer?.stop();
  await lab?.stop();
});

all.run();
