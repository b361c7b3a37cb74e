/** The programs that a generated file can call. They keep their state in the folder `$STATE`, and append events to its log. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const NODES = ['worker-1', 'worker-2', 'worker-3'];

const real = (program: string) => execFileSync('sh', ['-c', 'command -v "$0"', program], { encoding: 'utf8' }).trim();

/**
 * Each look at a node is a tick. After the work, it reports its old state twice, is down twice, and then reports its new state.
 * A broken node stays down. `$FAULT` is the call whose first occurrence fails, `broken` or `cordoned`.
 */
const LIBRARY = `
log() { echo "$*" >>"$STATE/log"; }
once() { [ "$FAULT" = "$1" ] && [ ! -e "$STATE/fault" ] && : >"$STATE/fault"; }
call() { log call "$1"; ! once "$1"; }
load() { ticks=0 broken=0 boot=1 old=1 version=v1.34.4 installed=v1.34.4; [ ! -e "$STATE/$1" ] || . "$STATE/$1"; }
save() { echo "ticks=$ticks broken=$broken boot=$boot old=$old version=$version installed=$installed" >"$STATE/$1"; }
work() {
  call work || exit 1
  load "$1"
  log work "$1"
  ticks=\${3:-5}
  [ "$2" != reboot ] || boot=$((boot + 1))
  ! once broken || broken=1
  save "$1"
  [ -z "$PAUSE" ] || real-sleep "$PAUSE"
}
look() {
  load "$1"
  ready=True
  [ $ticks -gt 0 ] || return 0
  [ $ticks$broken = 21 ] || ticks=$((ticks - 1))
  if [ $ticks = 0 ]; then old=$boot version=$installed; log recovered "$1"; elif [ $ticks -le 2 ]; then ready=Unknown; fi
  save "$1"
}
nodes() { nodes=; for word; do case $word in *worker-[0-9]*) word=\${word#*worker-}; nodes="$nodes worker-\${word%%[!0-9]*}";; esac; done; }
`;

const KUBECTL = `
nodes "$@"
case "$*" in
  drain*) for n in $nodes; do log cordon $n $$; done; call drain || exit 1; for n in $nodes; do log drained $n; done;;
  cordon*) call cordon || exit 1; for n in $nodes; do log cordon $n $$; done;;
  uncordon*) for n in $nodes; do log uncordon $n; done; call uncordon;;
  'get nodes'*) call list || exit 1; printf '%s\\n' ${NODES.join(' ')};;
  *unschedulable*) call unschedulable || exit 1; ! once cordoned || printf true;;
  'get node '*)
    load $nodes
    field=\${5##*.}
    call "get-\${field%?}-$((ticks > 0))" || exit 1
    look $nodes
    case "$*" in *bootID*) printf boot-$old;; *kubeletVersion*) printf $version;; *) printf $ready;; esac;;
  wait*)
    for word; do case $word in --for=*) wanted=\${word##*=};; esac; done
    [ $wanted != Ready ] || wanted=True
    call "wait-$wanted" || exit 1
    for n in $nodes; do
      for try in 1 2 3 4 5 6; do look $n; case $wanted in $ready | $version) continue 2;; esac; done
      exit 1
    done;;
  *) log unknown kubectl "$*"; exit 1;;
esac`;

const POWER = 'nodes "$@"; work $nodes reboot';

const PROGRAMS = {
  kubectl: KUBECTL,
  ssh: `while :; do case $1 in -o) shift 2;; -n) exec </dev/null; shift;; *) break;; esac; done
nodes "$1"; shift; export NODE=\${nodes# }; exec sh -c "$*"`,
  sudo: 'exec "$@"',
  sleep: ':',
  // The reboot module returns when the host is back. By then, the API no longer shows the old state.
  reboot: 'if [ "$1" = --until-back ]; then work $NODE reboot 3; else work $NODE reboot; fi',
  shutdown: 'work $NODE reboot',
  systemctl: 'case $1 in reboot) work $NODE reboot;; restart) work $NODE restart;; *) call systemctl;; esac',
  'apt-get': `call apt-get || exit 1
for word; do case $word in kubelet=*) load $NODE; word=\${word#*=}; installed=v\${word%-*}; save $NODE; log installed $NODE;; esac; done`,
  kubeadm: 'call kubeadm',
  // A restart returns after the old process has gone, so only the new one can answer.
  crictl: 'call crictl || exit 1; load $NODE; [ $ticks -le 3 ] || { ticks=3; save $NODE; }; look $NODE; [ $ready = True ]',
  'needs-restarting': '! call probe',
  ipmitool: POWER,
  ilocli: POWER,
  draccli: POWER,
  'fwupdate.sh': 'work $NODE reboot',
  // A person goes on only when the node has recovered.
  person: 'for try in 1 2 3 4 5 6; do look "$1"; done; [ $ready = True ] || log stopped',
};

/** Time passes at once. A loop that sleeps for ever has stopped the run. */
const BASH_ENV = `
slept=0
sleep() { SECONDS=$((SECONDS + $1)); ((++slept < 70)) || { echo stopped >>"$STATE/log"; exit 1; }; }
read() { if [[ " $* " == *" -p "* ]]; then person "$node"; else builtin read "$@"; fi; }
`;

/** Stands in for each module that acts on a host. Ansible itself decides which task runs when, and what a failure does. */
const ACTION = `
import os, subprocess
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        args, name = self._task.args, self._task.action
        node = self._task.delegate_to or task_vars['inventory_hostname']
        subject = task_vars.get('node', task_vars['inventory_hostname'])
        if name in ('command', 'shell'): line = args.get('_raw_params') or args['cmd']
        elif name in ('systemd', 'service'): line = 'systemctl restart ' + args['name']
        elif name == 'apt': line = 'apt-get install ' + args['name']
        elif name == 'k8s_drain': line = 'kubectl %s %s' % (args['state'], args['name'])
        elif name == 'reboot': line = 'reboot --until-back'
        elif name == 'apply_bundle': line = 'fwupdate.sh'
        elif name == 'pause' and 'prompt' in args: line = 'person ' + subject
        else: line = ':'
        done = subprocess.run(['/bin/sh', '-c', line], env=dict(os.environ, NODE=node), stdin=subprocess.DEVNULL, capture_output=True, text=True)
        return dict(changed=True, failed=done.returncode != 0, rc=done.returncode, stdout=done.stdout.strip(), stdout_lines=done.stdout.split())
`;
const MODULES = ['command', 'shell', 'systemd', 'service', 'apt', 'k8s_drain', 'reboot', 'apply_bundle', 'pause', 'wait_for_connection'];

/** Returns the environment of a run. Its PATH has only the stand-ins, shells and text tools, and no real module can start. */
export function installStandIns(folder: string): Record<string, string> {
  const at = (...path: string[]) => join(folder, ...path);
  for (const path of ['bin', 'actions', 'roles/acme.firmware/tasks']) mkdirSync(at(path), { recursive: true });
  for (const [name, text] of Object.entries(PROGRAMS)) writeFileSync(at('bin', name), `#!/bin/sh${LIBRARY}${text}\n`, { mode: 0o755 });
  for (const name of ['sh', 'bash', 'xargs', 'seq', 'tee', 'date']) symlinkSync(real(name), at('bin', name));
  writeFileSync(at('bin/real-sleep'), `#!/bin/sh\nexec ${real('sleep')} "$1"\n`, { mode: 0o755 });
  for (const name of MODULES) writeFileSync(at('actions', `${name}.py`), ACTION);
  writeFileSync(at('roles/acme.firmware/tasks/main.yml'), '- apply_bundle:\n');
  writeFileSync(at('bash-env'), BASH_ENV);
  const variables = 'ansible_connection=local\nansible_python_interpreter=/bin/false';
  writeFileSync(at('inventory'), `localhost\ncp-1\n[workers]\n${NODES.slice(0, 2).join('\n')}\n[all:vars]\n${variables}\n`);
  return {
    PATH: at('bin'),
    HOME: folder,
    LC_ALL: 'C.UTF-8',
    BASH_ENV: at('bash-env'),
    ANSIBLE_ACTION_PLUGINS: at('actions'),
    ANSIBLE_ROLES_PATH: at('roles'),
    ANSIBLE_INVENTORY: at('inventory'),
    ANSIBLE_GATHERING: 'explicit',
    ANSIBLE_INTERNAL_POLL_INTERVAL: '0.01',
  };
}

export const ansiblePlaybook = (): string => real('ansible-playbook');
