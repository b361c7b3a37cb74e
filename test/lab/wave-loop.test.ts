/** The script and the playbook of `waves`, run against a real control plane and a real sshd. The tests share these, and run in order. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { locate } from '../kubernetes/procedure/stubs.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { interruptAndResume, OUTAGES, restartApiServerUnder, withTrigger } from './scripts/interruptions.js';
import { hasSshd } from './scripts/sshd.js';
import { runBothWays } from './scripts/typed-work.js';
import { type LoopLab, NODES, outcomeOf, startLoopLab } from './scripts/wave-loop.js';

const all = suite('lab: the script of waves');
const reason = missing() ?? (hasSshd() ? undefined : 'no sshd, sudo or root');
const test = requires(all, `a control plane and sshd (${reason})`, !reason);
const ansibleTest = requires(all, 'a control plane, sshd and ansible-playbook', !reason && locate('ansible-playbook') !== undefined);

const PAIR = NODES.slice(0, 2);
const FINISHED = { status: 0, reboots: PAIR, undrained: [], cordoned: [] };
let lab: LoopLab;
let script: string;

const hostFile = (name: string) => join(lab.hosts.folder, name);
const recordIn = (state: string) => readFileSync(join(lab.cwd, state, readdirSync(join(lab.cwd, state)).at(-1)!, 'record.txt'), 'utf8');

test('a refusal, a wrong argument, another cluster and a held lock change no node', async () => {
  lab = await startLoopLab();
  script = await lab.emit(PAIR);
  const refused = await lab.bash(script, [], 'n\n');
  const elsewhere = await lab.bash(script.replace(/cluster_uid=\S+/, 'cluster_uid=other'), ['--yes']);
  for (const args of ['--dryrun', '--state --dry-run', '--context other', '--deadline 0m', '--deadline soon', '--ssh-target one-host'])
    assert.is((await lab.bash(script, ['--yes', ...args.split(' ')])).status, 2, args);
  assert.equal(await lab.configMaps(), []);
  await lab.bash('kubectl -n kube-system create configmap premortem-maintenance --from-literal "holder=ops@bastion 42"');
  const locked = await lab.bash(script, ['--yes']);
  assert.equal(await lab.configMaps(), ['premortem-maintenance']);
  const runs = [refused, elsewhere, locked];
  assert.equal([runs.map(({ status }) => status), lab.writes().join().includes('nodes')], [[1, 1, 1], false]);
  assert.match(refused.output, /^WAVE[^]*Nothing was changed/);
  assert.match(elsewhere.output, 'The current context is not the cluster');
  assert.match(locked.output, 'Cannot take the lock of ops@bastion 42');
});

long(test)('a node whose work fails stays cordoned, and a second run finishes although a pod waits for that node', async () => {
  await lab.deploy('pinned', 1, { nodeSelector: { 'kubernetes.io/hostname': 'worker-2' } });
  await lab.reset();
  writeFileSync(hostFile('worker-2.fails'), '');
  const first = await lab.bash(script, ['--state', 'my state'], 'y\n');
  assert.equal([first.status, await lab.cordoned(), lab.hosts.reboots.includes('worker-2')], [1, ['worker-2'], false], first.output);
  assert.match(first.output, 'This command failed: patch-host');
  rmSync(hostFile('worker-2.fails'));
  const other = await lab.bash(script.replace("'patch-host'", "'patch-host --all'"), ['--yes', '--state=my state']);
  assert.match(other.output, /\(patch-host, then reboot\) is unfinished, and has other work[^]*--start-over/);
  const { status, output } = await lab.bash(script, ['--yes', '--wait', '1m', '--state', 'my state', '--tolerate', 'default/web=1s']);
  assert.equal([await outcomeOf(lab, status), await lab.configMaps()], [FINISHED, []], output);
  assert.match(
    recordIn('my state'),
    /accepted forecast:[^]*default\/pinned[^]*Z Failed: command 1 [^]*Z Also accepted: --tolerate[^]*Z worker-2: done\n[^]*Z Finished/,
  );
  await lab.bash('kubectl delete deployment pinned');
});

long(test)('after the gate has stopped a run, an empty state folder does not make the damage the baseline', async () => {
  await lab.reset();
  const stopped = await lab.bash(script, ['--yes', '--wait', '0s', '--check', '! ls "$HOSTS"/*.calls']);
  const elsewhere = await lab.bash(script, ['--yes', '--state', 'empty']);
  assert.equal([stopped.status, elsewhere.status, lab.hosts.reboots.length], [3, 1, 1], stopped.output + elsewhere.output);
  assert.match(elsewhere.output, /does not have its first snapshot[^]*--state; it was .*premortem-waves-cluster/);
  const again = await lab.bash(script, ['--yes', '--state', 'empty', '--start-over']);
  assert.equal([again.status, lab.hosts.reboots.length], [0, 3], again.output);
});

long(test)('a deadline and a pause stop between waves, and the next run continues', async () => {
  await lab.reset();
  writeFileSync(join(lab.cwd, '.patch.sh'), script);
  const late = await lab.bash(script, ['--yes', '--deadline', '5m']);
  assert.equal([late.status, lab.hosts.reboots], [4, []], late.output);
  const paused = await lab.bash(withTrigger(script, { call: '^kubectl drain' }, 'bash .patch.sh --pause'), [
    '--yes',
    '--deadline',
    '1h30m',
  ]);
  assert.equal([paused.status, lab.hosts.reboots.length, await lab.cordoned()], [4, 1, []], paused.output);
  const { status, output } = await lab.bash(script, ['--yes']);
  assert.equal(await outcomeOf(lab, status), FINISHED, output);
});

for (const [moment, signal, change] of [
  [{ call: '^ssh .*patch-host' }, 'INT', `kubectl uncordon ${PAIR.join(' ')}; kubectl rollout restart deployment/web`],
  [{ call: 'systemctl reboot', isAfter: true }, 'KILL', ''],
] as const)
  long(test)(`after SIG${signal} at "${moment.call}", a second run reboots each node once, and only when it is drained`, async () => {
    const { result, output, wasInterrupted } = await interruptAndResume(lab, script, moment, signal, change);
    assert.equal([wasInterrupted, result], [true, { ...FINISHED, isEmptyFolderRight: true }], output);
  });

long(test)('a run that is killed during a reboot continues with the work after that reboot', async () => {
  const own = await lab.emit(['worker-1'], 'shell', ['--run', 'record before && reboot', '--run', 'record after']);
  const { result, output } = await interruptAndResume(lab, own, { call: '^ssh .*record. before', isAfter: true }, 'KILL');
  assert.equal([result.status, result.cordoned, lab.callsOn('worker-1')], [0, [], ['record before', 'reboot', 'record after']], output);
});

long(test)('the script and gate --watch go on when the API server restarts during a drain', async () => {
  const { result, output } = await restartApiServerUnder(lab, script, PAIR, OUTAGES.drain);
  assert.equal(result, { ...FINISHED, watched: 0 }, output);
});

long(test)('a node that is uncordoned during its work is not rebooted, and neither is another machine behind its name', async () => {
  await lab.reset();
  const uncordoned = await lab.bash(withTrigger(script, { call: '^ssh .*patch-host' }, `command kubectl uncordon ${PAIR.join(' ')}`), [
    '--yes',
  ]);
  const misled = await lab.bash(script, ['--yes', '--ssh-target', 'ops@worker-3.%s']);
  assert.equal([uncordoned.status, misled.status, lab.hosts.reboots, lab.callsOn('worker-3')], [1, 1, [], []], misled.output);
  assert.match(uncordoned.output, 'is no longer cordoned');
  assert.match(misled.output, 'is another machine');
});

long(test)('every connection uses the given command, user and address, and an unrecognized program may reboot its host', async () => {
  await lab.reset();
  const hop = '#!/bin/sh\n[ "$1 $6" = "bastion admin@10.0.0.1" ] || exit 255\nexec ssh worker-1 "$7"\n';
  writeFileSync(hostFile('bin/hop'), hop, { mode: 0o755 });
  writeFileSync(hostFile('worker-1.bin/vendor-tool'), '#!/bin/sh\nreboot\n', { mode: 0o755 });
  writeFileSync(hostFile('worker-1.drops'), '');
  const own = await lab.emit(['worker-1'], 'shell', ['--run', 'vendor-tool']);
  const { status, output } = await lab.bash(own, [
    '--yes',
    '--ssh-command',
    'hop bastion',
    '--ssh-target=admin@%s',
    '--ssh-address=InternalIP',
  ]);
  assert.equal(await outcomeOf(lab, status), { ...FINISHED, reboots: ['worker-1'] }, output);
  assert.match(output, 'worker-1: has rebooted');
});

for (const [language, declare] of [
  ['shell', test],
  ['ansible', ansibleTest],
] as const) {
  long(declare)(`generated work has the same calls, folders and environments through ${language} as in Bash`, async () => {
    const { status, output, actual, expected } = await runBothWays(lab, [3, 15, 17, 19, 20], language);
    assert.equal([status, expected.length, lab.hosts.reboots.length], [0, 5, 1], output);
    assert.equal(actual, expected);
  });
}

long(ansibleTest)('a playbook locks the script out, and continues after Ctrl-C, failed work and a broken connection', async () => {
  await lab.reset();
  const playbook = await lab.emit(PAIR, 'ansible');
  writeFileSync(join(lab.cwd, '.patch.sh'), script);
  const unconfirmed = await lab.play(playbook);
  assert.equal([unconfirmed.status, await lab.cordoned()], [2, []], unconfirmed.output);

  const interrupt =
    'await_return() { [ $verb = await-reboot ] || return 0; bash .patch.sh --yes >.log 2>&1; kill -INT $owner_pid; exit 1; }';
  const interrupted = await lab.play(playbook.replace('export -n functions', `$&; ${interrupt}`), '-e', 'assume_yes=true');
  const [first] = lab.hosts.reboots;
  assert.equal([interrupted.status === 0, await lab.cordoned()], [false, [first]], interrupted.output);
  assert.match(readFileSync(join(lab.cwd, '.log'), 'utf8'), 'Cannot take the lock of');

  const second = PAIR.find((name) => name !== first);
  writeFileSync(hostFile(`${second}.fails`), '');
  const failed = await lab.play(playbook, '-e', 'assume_yes=true');
  rmSync(hostFile(`${second}.fails`));
  assert.equal(await outcomeOf(lab, failed.status), { status: 2, reboots: [first], undrained: [], cordoned: [second] }, failed.output);
  assert.match(failed.output, 'This command failed: patch-host');

  writeFileSync(hostFile(`${second}.drops`), '');
  const { status, output } = await lab.play(playbook, '-e', `assume_yes=true next_options="--wait 1m --check 'touch checked'"`);
  assert.equal([await outcomeOf(lab, status), await lab.configMaps(), existsSync(join(lab.cwd, 'checked'))], [FINISHED, [], true], output);
});

all.after(() => lab?.stop());

all.run();
