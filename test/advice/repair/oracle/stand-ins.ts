/**
 * Programs that stand in for a cluster of two workers, on a simulated clock. They write each call that changes something to `calls`, with the
 * state of both nodes. `PENDING` lists the nodes that need a reboot, `DEAD` never returns from one, and the drain of `BLOCKED` fails.
 */
export const NODES = ['w-1', 'w-2'];

const STATE = `#!/bin/bash
now=$(<"$STATE/clock")
pass() { now=$((now + $1)); echo "$now" >"$STATE/clock"; }
since() { if [ -f "$STATE/$1" ]; then echo $((now - $(<"$STATE/$1"))); else echo -9999; fi; }
is_back() { [ "$1" != "$DEAD" ] && [ "$(since "$1")" -ge 90 ]; }
is_up() { [ "$(since "$1")" -lt 0 ] || is_back "$1"; }
is_ready() { [ "$(since "$1")" -lt 40 ] || { is_back "$1" && [ "$(since "$1")" -ge 120 ]; }; }
is_away() { [ -f "$STATE/$1" ] && ! { is_back "$1" && is_ready "$1"; }; }
boot_id() { if is_back "$1"; then printf 'new-%s' "$1"; else printf 'old-%s' "$1"; fi; }
record() { local away=; for one in ${NODES.join(' ')}; do ! is_away "$one" || away+=" $one"; done; echo "$1 $2$away" >>"$STATE/calls"; }
reboot_in() { record reboot "$NODE"; echo $((now + $1)) >"$STATE/$NODE"; }
`;

const PROGRAMS = {
  kubectl: `pass "$CALL_TIME"
nodes=($(printf '%s\\n' "$@" | grep -oE '^(nodes?/)?w-[0-9]$' | grep -o 'w-.')) node=\${nodes[0]}
case " $* " in
  *' drain '*)
    operands=0 previous=
    for word; do case $previous,$word in --timeout,* | --grace-period,* | *,-* | *,drain) ;; *) operands=$((operands + 1)) ;; esac; previous=$word; done
    [ "$operands" = 1 ] && [[ " $* " = *' --ignore-daemonsets'* ]] && [ "$node" != "$BLOCKED" ] || { record failed-drain "$node"; exit 1; }
    record drain "$node" ;;
  *' uncordon '*) record uncordon "$node" ;;
  *' wait '*)
    limit=$(grep -oE 'timeout=[0-9]+[sm]' <<<"$*" | sed 's/timeout=//; s/s//; s/m/*60/')
    end=$((now + \${limit:-30}))
    until is_ready "$node"; do [ "$now" -lt "$end" ] || exit 1; pass 10; done ;;
  *bootID*) boot_id "$node" ;;
  *' get '*) if is_ready "$node"; then echo "$node Ready"; else echo "$node NotReady"; fi ;;
  *) exit 1 ;;
esac`,
  ssh: `while [[ $1 = -* ]]; do case $1 in -[oilpF]) shift ;; esac; shift; done
export NODE=\${1#*@}
shift
is_up "$NODE" || exit 255
exec bash -c "$*"`,
  sudo: 'exec "$@"',
  sleep: 'pass "$1"; [ "$now" -lt 20000 ] || { record hang -; kill -KILL "$PPID"; }',
  date: 'echo "$now"',
  cat: `case $1 in
  */boot_id) boot_id "$NODE" ;;
  /etc/patch-state) if [[ $PENDING = *$NODE* ]]; then echo pending; else echo done; fi ;;
  *) exec /bin/cat "$@" ;;
esac`,
  'needs-restarting': '[[ $PENDING != *$NODE* ]]',
  reboot: 'reboot_in 0',
  systemctl: 'reboot_in 0',
  shutdown: 'if [[ $* = *+1* ]]; then reboot_in 60; else reboot_in 0; fi',
};

/** Like the real module, it returns when the host is back, and does nothing with `--check`. */
const REBOOT_MODULE = `from ansible.plugins.action import ActionBase
import os, subprocess

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        node = task_vars['inventory_hostname']
        if not self._task.check_mode:
            subprocess.run('reboot; sleep 90', shell=True, env={**os.environ, 'NODE': node})
        return {'changed': True, 'failed': not self._task.check_mode and node == os.environ['DEAD']}
`;

export const STAND_INS = {
  ...Object.fromEntries(Object.entries(PROGRAMS).map(([name, text]) => [`bin/${name}`, `${STATE}${text}\n`])),
  'plugins/reboot.py': REBOOT_MODULE,
};
