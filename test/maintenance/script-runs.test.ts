/** The main loop, the traps and the jobs of the script, on given steps. A folder stands for the cluster and the host. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { SCRIPT } from '../../src/generated/maintain.js';
import { folderWith } from '../cli/premortem.js';
import { requiresPrograms } from '../requires.js';

const all = suite('runs of the script of waves');
const test = requiresPrograms(all, 'flock', 'setsid');

const FUNCTIONS = `steps_version=4 ssh_target=%s ssh_address=name local_jobs=1 work=('. ./work')
. ./script --only-define-functions
folder=. job_folder=$PWD/run`;
/** As through sshd, a command on the host outlives its client, and loses only its output. */
const MAIN = `${FUNCTIONS}
for name in check_cluster check_access show_forecast check_hosts check_lock save_host_script kubectl; do eval "$name() { :; }"; done
on_host() { setsid -fw bash -c "$2" 2> >(cat >&2) | cat; }
take_lock() { : >lock; }
release_lock() { rm lock; }
find_maintenance() { folder=. is_new=false; rm -f begun; }
premortem() { echo "$*" >asked; [ "$1" != waves ] || [ -e begun ] || cat steps; }
main --yes "$@"`;
const SLOW_WORK = 'echo start >>trace; until [ -e go ] || [ ! -e work ]; do echo working; sleep 0.1; done; echo end >>trace';

let place: ReturnType<typeof folderWith> | undefined;
all.after.each(() => place?.remove());

function prepare(host: string, work = SLOW_WORK): void {
  const steps = ['wave - - 60 a', 'together - - -', `work a ${host} 1 never`, 'gather - - -', 'end - - -'];
  place = folderWith({ script: SCRIPT, main: MAIN, work, steps: steps.join('\n') });
}
const has = (name: string): boolean => existsSync(join(place!.folder, name));
const read = (name: string): string => (has(name) ? readFileSync(join(place!.folder, name), 'utf8') : '');

async function until(isReached: () => boolean): Promise<void> {
  for (let tries = 0; !isReached(); await pause(50)) assert.ok(++tries < 1200, read('record.txt'));
}

function start(code: string): { pid: number; ended: Promise<{ status: number; output: string }> } {
  const child = spawn('bash', ['-c', code], { cwd: place!.folder, detached: true });
  const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return { pid: child.pid!, ended: ended.then(([stdout, stderr, [status]]) => ({ status, output: stdout + stderr })) };
}

async function interrupt(code: string, signal: string, reachesGroup = true): Promise<void> {
  const { pid, ended } = start(code);
  await until(() => read('trace') !== '');
  process.kill(reachesGroup ? -pid : pid, signal);
  await ended;
}

for (const signal of ['SIGINT', 'SIGHUP', 'SIGKILL'])
  test(`after ${signal}, the next run waits for the work on the node, and does not repeat it`, async () => {
    prepare('a');
    await interrupt('exec bash main', signal);
    const { ended } = start('bash main');
    await until(() => read('record.txt').includes('waiting for the work of an earlier run'));
    await start('touch go').ended;
    const { status, output } = await ended;
    assert.equal([status, read('trace')], [0, 'start\nend\n'], output);
  });

test('work that fails after an interruption stops the next run, and the run after that repeats it', async () => {
  prepare('a', `${SLOW_WORK}; echo 'disk full'; exit 100`);
  await interrupt('exec bash main', 'SIGINT');
  assert.match(read('record.txt'), 'The work may go on, so do not reboot: a');
  assert.match((await start('touch go; bash main').ended).output, /disk full[^]*earlier run exited with status 100/);
  assert.match((await start('bash main').ended).output, 'command 1 of the work exited with status 100');
  assert.is(read('trace'), 'start\nend\n'.repeat(2));
});

for (const [signal, reachesGroup] of [
  ['SIGINT', true],
  ['SIGKILL', true],
  ['SIGKILL', false],
] as const)
  test(`${signal} for the ${reachesGroup ? 'group' : 'script'} ends local work that has a timeout`, async () => {
    prepare('-', `exec 8>held; flock 8; ${SLOW_WORK}`);
    await interrupt('exec bash main --work-timeout 30m', signal, reachesGroup);
    assert.equal([(await start('flock -w 30 held true').ended).status, read('trace')], [0, 'start\n']);
  });

for (const host of ['-', 'a'])
  test(`work ${host === '-' ? 'on this machine' : 'on a node'} has no input, and ends at its timeout`, async () => {
    prepare(host, `read -r -p 'Sure?' || ${SLOW_WORK}`);
    const { status, output } = await start('bash main --work-timeout 2s').ended;
    assert.equal([status, read('trace'), output.includes('took longer than 2s')], [1, 'start\n', true], output);
  });

test('a background process that holds the output of the work ends at the timeout, and can clean up', async () => {
  prepare('a', `(trap 'echo cleaning; echo stopped >>trace; exit' TERM; ${SLOW_WORK}) &`);
  const { status, output } = await start('bash main --work-timeout 2s').ended;
  assert.equal([status, read('trace'), output.includes('took longer than 2s')], [1, 'start\nstopped\n', true], output);
  assert.match(read('a.log'), 'cleaning');
});

test('work that ends before its timeout keeps its status, and waits for its background process', async () => {
  prepare('a', '(sleep 0.5; echo late >>trace) & exit 7');
  assert.match((await start('bash main --work-timeout 5m').ended).output, 'exited with status 7');
  assert.is(read('trace'), 'late\n');
});

for (const pipe of ['|', '|&'])
  test(`Ctrl-C on "script ${pipe} tee" restores what was stopped, and releases the lock`, async () => {
    prepare('-', `echo 'retry a a touch restored' >on-abort; ${SLOW_WORK}`);
    await interrupt(`bash main ${pipe} tee log`, 'SIGINT');
    await until(() => !has('lock'));
    assert.equal([has('restored'), read('record.txt').includes('Stopped.')], [true, true]);
  });

test('a continued maintenance keeps its timeouts and acceptances, and a new timeout replaces the old one', async () => {
  prepare('-', 'false');
  await start("bash main --work-timeout 5m --reboot-timeout 1h --accept 'a *'; bash main --work-timeout 9m; bash main").ended;
  assert.match(read('record.txt').split('Run by').at(-1)!, /--work-timeout 9m --reboot-timeout 1h\n.*--accept a \*/);
  assert.match(read('asked'), '--accept=a *');
});

test('an amendment has only the nodes that both scripts select', async () => {
  prepare('-');
  const { output } = await start(`${FUNCTIONS}
    node_names() { [ $# -gt 0 ] || set -- a b c; printf '%s\\n' "$@"; }
    node_marks() { :; }
    echo '"a" "b" "c"' >before.json
    amended() { remember nodes $1; nodes=($2) is_amended=true; narrow_nodes 2>/dev/null; recall; echo "\${nodes[*]}"; }
    amended '' 'a b'; amended 'a b' ''; amended 'a b' 'b c'; (amended a c) || echo "status $?"`).ended;
  assert.is(output, 'a b\na b\nb\nstatus 2\n');
});

/** Takes the steps around the work. `after` is the boot ID afterwards, and each pause brings the next of the `reports` of ready containers. */
async function reportAtUncordon(after: string, ...reports: string[]): Promise<string> {
  prepare('-');
  const { output } = await start(`${FUNCTIONS}
    boot=first reports=('cri://proxy cri://ingress')
    kubectl() { case $* in 'get node '*) echo $boot ;; 'get pods '*) echo "\${reports[0]}" ;; *) echo "$1 with \${reports[0]}" ;; esac; }
    sleep() { reports=("\${reports[@]:1}"); }
    do_step 'identify a - -'
    boot=${after} reports+=(${reports.map((report) => `'${report}'`).join(' ')})
    do_step 'identify a - -'
    do_step 'await-pod-statuses a - -'
    do_step 'uncordon a - -'`).ended;
  return output;
}

test('after a reboot, the script waits until no container from before it is reported as ready', async () => {
  const output = await reportAtUncordon('second', 'cri://proxy-2 cri://ingress', 'cri://proxy-2', 'cri://proxy-2 cri://ingress-2');
  assert.is(output, 'uncordon with cri://proxy-2\n');
});

test('without a reboot, the containers may stay', async () => {
  assert.is(await reportAtUncordon('first', 'cri://proxy-2'), 'uncordon with cri://proxy cri://ingress\n');
});

test('Bash 3 is refused before the lock is taken', async () => {
  prepare('-');
  const { status, output } = await start('BASH_VERSION=3.2.57; . ./main').ended;
  assert.equal([status, has('record.txt'), output.includes('needs Bash 4')], [2, false, true]);
});

test('a command reaches its host unchanged with the quoting of Bash 4.2', async () => {
  prepare('-');
  assert.is((await start(`BASH_COMPAT=42; ${FUNCTIONS}; sh -c "echo $(quote "it's")"`).ended).output, "it's\n");
});

all.run();
