/**
 * Waves of several nodes, and amended maintenances, on a real control plane with a real sshd. The waves are one node and then two.
 * The tests run in order.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { service, starts, writeRoot } from '../input/hosts/fake-node.js';
import { locate } from '../kubernetes/procedure/stubs.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { hasSshd } from './scripts/sshd.js';
import { type LoopLab, NODES, outcomeOf, startLoopLab } from './scripts/wave-loop.js';

const all = suite('lab: the nodes of a wave together');
const test = requires(all, 'a control plane, sshd and ansible-playbook', !missing() && hasSshd() && Boolean(locate('ansible-playbook')));

let lab: LoopLab;
const hostFile = (name) => join(lab.hosts.folder, name);
const stateFile = (name) => readFileSync(join(lab.cwd, 'state', readdirSync(join(lab.cwd, 'state')).at(-1), name), 'utf8');

all.before(async () => {
  lab = await startLoopLab({ spareNodes: ['spare'], podSpec: { nodeSelector: { 'kubernetes.io/hostname': 'spare' } } });
});

/** Succeeds on the second and the third node only if both run it at the same time. */
const meeting = (name) =>
  `touch ${hostFile(name)}.$NODE; echo "output of $NODE"; until [ "$(ls ${hostFile(name)}.* | wc -l)" != 2 ]; do /bin/sleep 1; done`;

for (const language of ['shell', 'ansible']) {
  const emit = (...work) => lab.emit([...NODES, '--max-wave', '2', '--fail-on', 'never'], language, work);
  function run(text, options = '') {
    const words = `--yes --state state ${options}`.trim();
    return language === 'shell' ? lab.bash(text, words.split(' ')) : lab.play(text, '-e', JSON.stringify({ next_options: words }));
  }

  const declare = language === 'shell' ? test : long(test);
  declare(`${language} works on a wave at once, and finishes the others if one fails`, async () => {
    await lab.reset();
    writeFileSync(hostFile('worker-2.fails'), '');
    const meetings = ['--run-on-node', meeting(`${language}-node`), '--run-locally', meeting(`${language}-local`), '--local-jobs', '2'];
    const first = await run(await emit(...meetings, '--run-on-node', 'patch-host', '--reboot'), '--work-timeout 3m --check true');
    const { status, ...outcome } = await outcomeOf(lab, first.status);
    assert.equal([status > 0, outcome], [true, { reboots: ['worker-1', 'worker-3'], undrained: [], cordoned: ['worker-2'] }], first.output);
    assert.match(stateFile('worker-3.log'), /^output of worker-3\n+output of worker-3\n*$/);
  });

  long(test)(`${language} then takes a corrected command for the node that failed`, async () => {
    const baseline = stateFile('before.json');
    const corrected = await lab.emit(['worker-1'], language, ['--run-on-node', 'record corrected', '--reboot']);
    assert.match((await run(corrected, '--amend')).output, 'worker-2 is unfinished, and this script leaves it out');
    const second = await run(corrected.replace('nodes=(worker-1)', 'nodes=(worker-2 spare)'), '--amend');
    assert.equal(await outcomeOf(lab, second.status), { status: 0, reboots: NODES, undrained: [], cordoned: [] }, second.output);
    assert.equal(
      [stateFile('before.json') === baseline, NODES.filter((name) => lab.callsOn(name).includes('record corrected'))],
      [true, ['worker-2']],
    );
    assert.match(stateFile('record.txt'), /Version: [^]*Options: [^]*Amended[^]*The gate:\n {2}Check: true[^]*has the kernel/);
  });

  long(test)(`${language} goes on without a node that never returns, and stops work that takes too long`, async () => {
    await lab.reset();
    const text = await emit('--run-on-node', `[ ! -e ${hostFile('slow')} ] || /bin/sleep 300`, '--reboot');
    writeFileSync(hostFile('slow'), '');
    const slow = await run(text, '--work-timeout 2s');
    rmSync(hostFile('slow'));
    assert.match(slow.output, 'took longer than 2s on worker-1');

    lab.hosts.dead.add('worker-2');
    const stopped = await run(text, '--reboot-timeout 15s --work-timeout 3m');
    assert.equal([stopped.status > 0, await lab.cordoned()], [true, ['worker-2']], stopped.output);
    const conditions = [{ type: 'Ready', status: 'Unknown' }];
    await lab.plane.call('PATCH', '/api/v1/nodes/worker-2/status', { status: { conditions } }, 'application/strategic-merge-patch+json');
    assert.match((await run(text, '--wait 0s')).output, '--skip worker-2');
    const { status, output } = await run(text, '--wait 1m --skip worker-2');
    lab.hosts.dead.clear();
    assert.equal(await outcomeOf(lab, status), { status: 0, reboots: NODES, undrained: [], cordoned: ['worker-2'] }, output);
    assert.match(stateFile('record.txt'), /Skipped: worker-2[^]*Not maintained.*worker-2/);
  });

  long(test)(`${language} first starts what an abandoned run had stopped, and its dry run prints commands`, async () => {
    await lab.reset();
    await lab.bash('kubectl wait --for=condition=Ready nodes --all');
    const text = await emit('--run-on-node', 'patch-host', '--reboots', 'never');
    assert.match((await run(text, '--dry-run')).output, /kubectl drain worker-1 [^]*On worker-1, as root, with NODE=worker-1: patch-host/);
    await run(text, '--deadline 1m');
    await lab.bash(`cd state/* && echo 'retry worker-3 worker-3 systemctl start kubelet' >on-abort`);
    const { output } = await run(text, '--start-over --deadline 1m');
    assert.equal(NODES.flatMap(lab.callsOn), ['systemctl start kubelet'], output);
  });
}

long(test)('a node that returns NotReady leaves the other of its wave free to finish', async () => {
  await lab.reset();
  const script = await lab.emit([...NODES, '--max-wave', '2', '--fail-on', 'never']);
  const notReady = 'kubectl() { [[ $* != wait*node/worker-2* ]] && command kubectl "$@"; }; export -f kubectl';
  const impatient = script.replace('wait_seconds=900', `wait_seconds=5; ${notReady}`);
  const { status, output } = await lab.bash(impatient, ['--yes', '--reboot-timeout', '2m']);
  assert.equal(await outcomeOf(lab, status), { status: 1, reboots: NODES, undrained: [], cordoned: ['worker-2'] }, output);
});

long(test)('a host on which the job of an abandoned maintenance runs is not rebooted, and its old warning stops no run', async () => {
  await lab.reset();
  writeRoot({ ...service('ufw'), ...starts('ufw') }, hostFile('worker-1.root'));
  const script = await lab.emit(['worker-1', '--fail-on', 'never'], 'shell', ['--reboot']);
  const job = hostFile('worker-1.run/premortem-work');
  const busy = await lab.bash(`mkdir -p ${job}; exec 8>${job}/lock; flock 8\n${script}`, ['--yes']);
  assert.equal([busy.status, lab.hosts.reboots, busy.output.includes('still runs earlier work')], [1, [], true], busy.output);
  const { status, output } = await lab.bash(script, ['--yes']);
  assert.equal([status, lab.hosts.reboots, /Accepted: .*ufw/.test(output)], [0, ['worker-1'], true], output);
});

all.after(() => lab?.stop());

all.run();
