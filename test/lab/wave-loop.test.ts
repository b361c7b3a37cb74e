/** The script and the playbook of `waves`, run against a real control plane. The tests share it, and run in order. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { locate } from '../procedure/stubs.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { interruptAndResume, type LoopLab, NODES, OUTAGES, outcomeOf, restartApiServerUnder, startLoopLab } from './scripts/wave-loop.js';

const all = suite('lab: the script of waves');
const reason = missing();
const test = requires(all, `a control plane (${reason})`, !reason);
const ansibleTest = requires(all, 'a control plane and ansible-playbook', !reason && locate('ansible-playbook') !== undefined);

const PAIR = NODES.slice(0, 2);
let lab: LoopLab;
let script: string;

const lineOf = (text: string) => script.split('\n').findIndex((line) => line.includes(text));
const lockHolder = async () =>
  (await lab.plane.kubectl(['-n', 'kube-system', 'get', 'configmap', 'premortem-maintenance', '--ignore-not-found'])).out;

test('a dry run, a refusal, another cluster and a held lock change no node', async () => {
  lab = await startLoopLab();
  script = await lab.emit(PAIR);
  const dry = await lab.bash(script, ['--dry-run']);
  const refused = await lab.bash(script, [], 'n\n');
  const elsewhere = await lab.bash(script.replace(/\[ "\$uid" = \S+/, '[ "$uid" = other'), ['--yes']);
  assert.is(await lockHolder(), '');
  await lab.bash('kubectl -n kube-system create configmap premortem-maintenance --from-literal "holder=ops@bastion 42"');
  const locked = await lab.bash(script, ['--yes']);
  assert.is.not(await lockHolder(), '');
  await lab.bash('kubectl -n kube-system delete configmap premortem-maintenance');
  const runs = [dry, refused, elsewhere, locked];
  assert.equal([runs.map(({ status }) => status), lab.hosts.reboots], [[0, 1, 1, 1], []], runs.map(({ output }) => output).join('\n'));
  assert.match(dry.stdout, /^WAVE/);
  assert.match(refused.output, 'Nothing was changed');
  assert.match(elsewhere.output, 'The current context is not the cluster');
  assert.match(locked.output, 'Cannot take the lock of ops@bastion 42');
});

test('a node whose work fails stays cordoned, and a second run finishes although a pod waits for that node', async () => {
  await lab.deploy('pinned', 1, { nodeSelector: { 'kubernetes.io/hostname': 'worker-2' } });
  await lab.reset();
  const fails = join(lab.hosts.folder, 'worker-2.fails');
  writeFileSync(fails, '');
  const first = await lab.bash(script, [], 'y\n');
  assert.equal([first.status, await lab.cordoned(), lab.hosts.reboots.includes('worker-2')], [1, ['worker-2'], false], first.output);
  rmSync(fails);
  const { status, output } = await lab.bash(script, ['--yes', '--wait', '1m']);
  assert.equal(
    [status, lab.hosts.reboots.toSorted(), lab.hosts.undrained, await lab.cordoned(), await lockHolder()],
    [0, PAIR, [], [], ''],
    output,
  );
  assert.match(output, 'FINISHED: 2 of 2 nodes done');
  await lab.bash('kubectl delete deployment pinned');
});

for (const [text, signal, change] of [
  ['sudo patch-host', 'INT', `kubectl uncordon ${PAIR.join(' ')}; kubectl rollout restart deployment/web`],
  ['has rebooted', 'KILL', ''],
])
  test(`after SIG${signal} before "${text}", a second run reboots each node once, and only when it is drained`, async () => {
    const { result, output, wasInterrupted } = await interruptAndResume(lab, script, { line: lineOf(text), signal, change });
    assert.equal([wasInterrupted, result], [true, { status: 0, reboots: PAIR, undrained: [], cordoned: [] }], output);
  });

test('the script and gate --watch go on when the API server restarts during a drain', async () => {
  const { result, output, wasInterrupted } = await restartApiServerUnder(lab, script, PAIR, OUTAGES.drain);
  assert.equal([wasInterrupted, result], [false, { status: 0, reboots: PAIR, undrained: [], cordoned: [], watched: 0 }], output);
});

ansibleTest('a playbook locks the script out, and continues after Ctrl-C and after failed work', async () => {
  await lab.reset();
  const { folder } = lab.hosts;
  const playbook = (await lab.emit(PAIR, 'ansible')).replaceAll('delay: 5', 'delay: 1');
  const interrupt = '- ansible.builtin.shell: bash script.sh --yes >locked.log 2>&1; kill -INT 0\n        ';
  writeFileSync(join(folder, 'script.sh'), script);
  writeFileSync(join(folder, 'roll.yml'), playbook);
  writeFileSync(join(folder, 'interrupted.yml'), playbook.replace('- { name: Wait until the node has rebooted', `${interrupt}$&`));
  const play = (...args: string[]) => lab.bash('exec ansible-playbook -e ansible_become=false "$@"', args);
  const [dry, unconfirmed] = [await play('roll.yml', '--check'), await play('roll.yml')];
  assert.equal([dry.status, unconfirmed.status, lab.hosts.reboots, await lab.cordoned()], [0, 2, [], []], dry.output + unconfirmed.output);
  assert.match(dry.stdout, '"WAVE');

  const interrupted = await play('interrupted.yml', '-e', 'assume_yes=true');
  const [first] = lab.hosts.reboots;
  assert.equal([interrupted.status, await lab.cordoned()], [99, [first]], interrupted.output);
  assert.match(readFileSync(join(folder, 'locked.log'), 'utf8'), 'Cannot take the lock of');

  const second = PAIR.find((name) => name !== first);
  writeFileSync(join(folder, `${second}.fails`), '');
  const failed = await play('roll.yml', '-e', 'assume_yes=true');
  rmSync(join(folder, `${second}.fails`));
  assert.equal(await outcomeOf(lab, failed.status), { status: 2, reboots: [first], undrained: [], cordoned: [second] }, failed.output);

  const { status, output } = await play('roll.yml', '-e', `assume_yes=true next_options="--wait 1m --check 'touch checked'"`);
  assert.equal(await outcomeOf(lab, status), { status: 0, reboots: PAIR, undrained: [], cordoned: [] }, output);
  assert.equal([await lockHolder(), existsSync(join(folder, 'checked'))], ['', true]);
  assert.match(output, 'FINISHED: 2 of 2 nodes done');
});

test('a node that somebody uncordons during its work is not rebooted', async () => {
  await lab.reset();
  const { status, output } = await lab.bash(script.replace('remote "$host" sudo patch-host', 'kubectl uncordon "$host"'), ['--yes']);
  assert.equal([status, lab.hosts.reboots], [1, []], output);
  assert.match(output, 'is no longer cordoned');
});

all.after(() => lab?.stop());

all.run();
