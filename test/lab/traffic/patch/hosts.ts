/** An `ssh` that runs its command in the namespaces of a node, and a `systemctl` that reboots, or stops or restarts the kubelet, without systemd. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { shellWithRoot, WORKER, writeRoot } from '../../../input/hosts/fake-node.js';
import { type boot, folderOf } from '../node.js';
import { CLI } from '../premortem.js';
import { BALANCER_HOST } from './ingress.js';
import type { Result } from './judge.js';
import type { Job } from './shape.js';

/** Longer than HAProxy takes to mark a member down. */
const OFF_MS = 20_000;

export const NODE_PROGRAMS = {
  'bin/sh': `#!/bin/sh\n${shellWithRoot('$PWD/host-root')}\n`,
  'bin/systemctl': `#!/bin/sh
case "$*" in
  reboot) : >reboot; exit 255 ;;
  'stop kubelet') pkill -x kubelet ;;
  'restart kubelet')
    pid=$(pgrep -xo kubelet) || exit
    command=$(ps -ww -o args= "$pid")
    log=$(readlink "/proc/$pid/fd/1")
    kill "$pid"
    while [ -e "/proc/$pid" ]; do sleep 0.02; done
    setsid --fork $command </dev/null >>"$log" 2>&1 ;;
  is-system-running) if [ -e reboot ]; then echo stopping; else echo running; fi ;;
  *) echo "not emulated: systemctl $*" >&2; exit 1 ;;
esac\n`,
};

const PROGRAMS = {
  ssh: `while :; do case $1 in -o) shift 2 ;; -*) shift ;; *) break ;; esac; done
host=$1; shift
[ "$host" != ${BALANCER_HOST} ] || exec sh -c "$*"
node=${folderOf('')}$host
pid=$(cat "$node/pid" 2>/dev/null) && init=$(pgrep -P "$pid") || exit 255
exec nsenter --target "$init" --net --mount --pid --uts --ipc --wd env "PATH=$node/bin:$PATH" sh -c "$*"`,
  sudo: '[ "$1" != -n ] || shift\nexec "$@"',
  premortem: `exec '${process.execPath}' '${CLI}' "$@"`,
};

/** The kubelet stops, and then each container gets SIGTERM and up to 30 seconds. */
const SHUT_DOWN = `pkill -x kubelet
running() { ctr -n k8s.io tasks list | awk '/RUNNING/ { print $2 }' | while read -r pid; do [ "$(cat "/proc/$pid/comm")" = sleep ] || echo "$pid"; done; }
kill $(running)
end=$(($(date +%s) + 30))
while [ -n "$(running)" ] && [ "$(date +%s)" -lt $end ]; do sleep 1; done
kill -KILL $(running); sleep 1`;

const COUNT_APPLICATIONS = 'pgrep --count --full "^/node/bin/node /server.mjs" || true';

type Machine = ReturnType<typeof boot>;

/** Writes the programs to the job's `bin`. Returns the list of reboots, which grows. */
export function startHosts({ shape, folder }: Job, machines: ReadonlyMap<string, Machine>, powerOn: (node: string) => Machine) {
  mkdirSync(join(folder, 'bin'));
  for (const [name, text] of Object.entries(PROGRAMS)) writeFileSync(join(folder, 'bin', name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const reboots: Result['reboots'][number][] = [];
  const ssh = (node: string, command: string) => promisify(execFile)(join(folder, 'bin/ssh'), [node, command]);
  async function serve(node: string, first: Machine) {
    const [marker, pid] = [join(folderOf(node), 'reboot'), join(folderOf(node), 'pid')];
    writeRoot(WORKER, join(folderOf(node), 'host-root'));
    for (let machine = first; ; machine = powerOn(node)) {
      writeFileSync(pid, `${machine.pid}`);
      while (!existsSync(marker)) await pause(500);
      reboots.push({ node, at: Date.now(), applications: Number((await ssh(node, COUNT_APPLICATIONS)).stdout) });
      if (shape.reboot === 'orderly') await ssh(node, SHUT_DOWN);
      rmSync(pid);
      await machine.powerOff();
      await pause(OFF_MS);
      rmSync(marker);
    }
  }
  for (const [node, machine] of machines) void serve(node, machine);
  return reboots;
}
