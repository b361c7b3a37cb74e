/** The script of `waves`: one loop that asks `waves --next` on the live cluster, whatever the size of the cluster. */
import { MAINTENANCE_MARK } from '../../model/maintenance-mark.js';
import { shellWord } from '../../model/shell-words.js';
import { ADDRESS, type Command, timeoutOf } from '../../procedure/command.js';
import type { NodeCycle } from '../../procedure/node-cycle.js';
import { oneLine, SSH } from '../../procedure/shell.js';
import { yamlFlow } from '../write.js';
import { addressTable, styleOf } from './script.js';
import { definition, helperFunction, SKIP, unread } from './script-functions.js';
import { PRELUDE, scriptLines } from './script-lines.js';

export interface WaveLoop {
  readonly cluster: string;
  /** An object whose uid tells this cluster from any other, as `KIND/NAME`. */
  readonly identity: { readonly object: string; readonly uid: string };
  /** The arguments that select the nodes, for both `premortem waves` and `kubectl get nodes`. */
  readonly selection: readonly string[];
  /** The other arguments of `premortem waves`. */
  readonly options: readonly string[];
  /** The Deployments that the forecast surges, as namespace/name. */
  readonly surges: readonly string[];
}

const KUBECTL = 'kubectl -n kube-system';
const LOCK_NAME = 'premortem-maintenance';

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
const arrayOf = (words: readonly string[]): string => `(${words.map(shellWord).join(' ')})`;
/** Before Bash 4.4, an empty array counts as unset. */
const itemsOf = (name: string): string => `\${${name}[@]+"\${${name}[@]}"}`;
const WAVES = `premortem waves ${itemsOf('nodes')} "\${options[@]}"`;

const checks = ({ cluster, identity }: WaveLoop, usesSsh: boolean): string =>
  [
    `uid=$(kubectl get ${shellWord(identity.object)} -o 'jsonpath={.metadata.uid}')`,
    `[ "$uid" = ${shellWord(identity.uid)} ] || fail ${shellWord(`The current context is not the cluster ${oneLine(cluster)}.`)}`,
    ...(usesSsh
      ? [
          // A later run may find a node rebooting.
          `names=''; [ -e "$state/before.json" ] || names=$(kubectl get nodes ${itemsOf('nodes')} -o name)`,
          'for name in $names; do remote "${name#*/}" sudo -n true || fail "${name#*/} does not allow ssh with sudo."; done',
        ]
      : []),
  ].join('\n');

/** The lock of a process that no longer runs on this machine is taken over. */
const TAKE_LOCK = `other=$(lock_holder)
case $other in "\${me% *} "*) [ -e "/proc/\${other##* }" ] || ps -p "\${other##* }" >/dev/null 2>&1 || unlock ;; esac
${KUBECTL} create configmap ${LOCK_NAME} --from-literal "holder=$me" >/dev/null ||
  fail "Cannot take the lock\${other:+ of $other}. If no maintenance runs: ${KUBECTL} delete configmap ${LOCK_NAME}"
trap '[ -z "$wave" ] || echo "Left as they are, and maybe cordoned: $wave. Run this script again to continue." >&2
  [ "$(lock_holder)" != "$me" ] || unlock' EXIT`;

/** The snapshot comes last, since it shows that the operator has agreed. The status 1 of a forecast means that it leaves out a node. */
const BEGIN = `if [ -e "$state/before.json" ]; then echo "Continuing. To start from the beginning, delete $state." >&2; else
  mkdir -p "$state" && premortem collect --no-kubelets -o "$state/new.json"
  ${WAVES} --live -f json -o "$state/forecast.json" || [ $? -eq 1 ]
  ${WAVES} --live --verbose -o "$state/forecast.txt" || [ $? -eq 1 ]
fi
cat "$state/forecast.txt"
[ "$mode" = --yes ] || { read -r -p 'Go on, and accept the harms above? [y/N] ' reply && [ "$reply" = y ]; } || fail 'Nothing was changed.'
[ -e "$state/before.json" ] || mv "$state/new.json" "$state/before.json"`;

function loopLines({ site, drain, work, reboot, waits, serverWaits }: NodeCycle, { surges }: WaveLoop): string[] {
  const style = styleOf(site, { variable: 'host' });
  const linesOf = (commands: readonly Command[]): string[] => commands.flatMap((command) => scriptLines(command, style));
  const forEach = (lines: readonly string[]): string[] => ['for host in $wave; do', ...indented(lines), 'done'];
  const onServers = [`case "$host" in ${site.servers.map(shellWord).join(' | ')})`, ...indented(linesOf(serverWaits)), 'esac'];
  const rebooting = [
    'check_cordon "$host"',
    ...linesOf([drain, ...reboot.slice(0, 1)]),
    `mark "$host" "rebooting \${${style.bootId}}"`,
    ...linesOf(reboot.slice(1)),
  ];
  return [
    `answer=$(${WAVES} --next --marked --since "$state/before.json" --forecast "$state/forecast.json" "\${gate[@]}")`,
    '[ -n "$answer" ] || break',
    'check_lock',
    'read -r wave <<<"$answer"',
    'for host in $wave; do mark "$host" started; done',
    surges.length > 0 ? `# premortem: ${oneLine(yamlFlow({ action: 'surge', pods: surges, node: '$wave' }))}` : SKIP,
    'tail -n +2 <<<"$answer" | bash -ex',
    'for host in $wave; do kubectl cordon "$host"; done',
    ...forEach(linesOf([drain])),
    ...(work.length > 0 ? forEach(linesOf(work)) : []),
    ...(reboot.length > 0 ? forEach(rebooting) : []),
    ...forEach([
      ...linesOf(waits),
      ...(serverWaits.length > 0 ? onServers : []),
      'kubectl uncordon "$host"',
      'mark "$host" "done $(date -u +%FT%TZ)"',
    ]),
    "wave=''",
  ];
}

export function waveLoopOf(cycle: NodeCycle, loop: WaveLoop): string {
  const commands = [cycle.work, cycle.reboot, cycle.waits, cycle.serverWaits].flat();
  const usesSsh = commands.some(({ host }) => host !== undefined);
  const oneLiner = (name: string, body: string): string[] => [`${name}() {`, `  ${SKIP}`, `  ${body}`, '}'];
  return [
    '#!/usr/bin/env bash',
    `# Maintains the nodes of the cluster ${oneLine(loop.cluster)} in waves. Generated by premortem. kubectl uses your current context.`,
    '# Usage: SCRIPT [--dry-run | --yes] [options of premortem waves --next, such as --check COMMAND or --wait 30m]',
    '# After a failure or an interruption, run the script again: the nodes carry its progress.',
    'set -euo pipefail',
    '',
    `nodes=${arrayOf(loop.selection)}`,
    `options=${arrayOf(loop.options)}`,
    `state=${shellWord(`.premortem-waves-${loop.cluster.replace(/[^\w.-]+/g, '_')}`)} mode='' wave=''`,
    'case ${1:-} in --dry-run | --yes) mode=$1; shift ;; esac',
    `case " $* " in *' --wait'*) gate=("$@") ;; *) gate=(--wait ${timeoutOf({}) / 60}m "$@") ;; esac`,
    ...(cycle.site.addresses.length > 0 && commands.some(({ text }) => text.includes(ADDRESS)) ? [addressTable(cycle.site)] : []),
    ...(cycle.reboot.length > 0 ? ['declare -A boot_ids'] : []),
    '',
    ...(usesSsh ? [`remote() { ${SSH} "$@"; }`] : []),
    ...PRELUDE.flatMap(([isNeeded, text]) => (commands.some(isNeeded) ? text : [])),
    'fail() { echo "$1" >&2; exit 1; }',
    `lock_holder() { ${KUBECTL} get configmap ${LOCK_NAME} --ignore-not-found --request-timeout=30s -o 'jsonpath={.data.holder}'; }`,
    `unlock() { ${KUBECTL} delete configmap ${LOCK_NAME} --request-timeout=30s >/dev/null; }`,
    ...oneLiner('check_lock', `[ "$(lock_holder)" = "$me" ] || fail 'The lock is lost.'`),
    ...oneLiner(
      'check_cordon',
      `[ "$(kubectl get node "$1" -o 'jsonpath={.spec.unschedulable}')" = true ] || fail "$1 is no longer cordoned."`,
    ),
    ...oneLiner('mark', `kubectl annotate --overwrite node "$1" "${MAINTENANCE_MARK}=$2" >/dev/null`),
    ...commands.filter(({ helper }) => helper !== undefined).flatMap(helperFunction),
    ...definition(
      'begin',
      'Check the cluster and the access, take the lock, show the forecast, and ask',
      unread(
        [
          checks(loop, usesSsh),
          `[ "$mode" != --dry-run ] || exec ${WAVES} --live --verbose`,
          'me="$(id -un)@$(uname -n) $$"',
          TAKE_LOCK,
          BEGIN,
        ].join('\n'),
      ),
    ),
    '',
    'begin',
    'while :; do',
    ...indented(loopLines(cycle, loop)),
    'done',
    SKIP,
    'rm -r "$state"',
    '',
  ].join('\n');
}
