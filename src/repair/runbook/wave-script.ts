/** The script of `waves`: one loop that asks `waves --next` on the live cluster, whatever the size of the cluster. */
import { shellWord } from '../../model/shell-words.js';
import { ADDRESS, type Command } from '../../kubernetes/platforms/command.js';
import type { LoopTask } from '../../procedure/node-cycle.js';
import { SSH } from '../../procedure/shell.js';
import { addressTable, styleOf } from './script.js';
import { definition, helperFunction, indented, prelude, RETRY, scriptLines, type ScriptStyle, SKIP, unread } from './script-lines.js';
import * as bash from './wave-loop.js';

/** A wait shares its line with its timeout. */
function commandLines(command: Command, style: ScriptStyle): string[] {
  const lines = scriptLines(command, style);
  return lines.length === 2 && lines[0]!.startsWith('set_timeout') ? [lines.join('; ')] : lines;
}

function caseOf({ only, except }: LoopTask): string | undefined {
  const names = (only ?? except)?.map(shellWord).join(' | ');
  return names && `case "$host" in ${names})${only ? '' : ' ;; *)'}`;
}

/** Consecutive tasks for the same nodes share a `case`. */
function taskLines(tasks: readonly LoopTask[], style: ScriptStyle): string[] {
  const heads = tasks.map(caseOf);
  return tasks.flatMap(({ command }, index) => {
    const [head, lines] = [heads[index], commandLines(command, style)];
    if (head === undefined) return lines;
    const [isFirst, isLast] = [head !== heads[index - 1], head !== heads[index + 1]];
    if (isFirst && isLast && lines.length === 1 && !/[#\n]/.test(lines[0]!)) return `${head} ${lines[0]} ;; esac`;
    return [...(isFirst ? [head] : []), ...indented(lines), ...(isLast ? ['esac'] : [])];
  });
}

function beginLines(loop: bash.WaveLoop): string[] {
  // A later run may find a node rebooting.
  const checkSsh = [
    `names=''; [ -e "$state/before.json" ] || names=$(${bash.LIST_NODES})`,
    'for name in $names; do remote "${name#*/}" sudo -n true || fail "${name#*/} does not allow ssh with sudo."; done',
  ];
  return [
    ...bash.checkIdentity(loop),
    ...(bash.usesSsh(loop) ? checkSsh : []),
    `[ "$mode" != --dry-run ] || exec ${bash.WAVES} --live --verbose`,
    ...bash.TAKE_LOCK,
    `trap '[ -z "$wave" ] || echo "Left as they are, and maybe cordoned: $wave. Run this script again to continue." >&2; unlock "$me"' EXIT`,
    ...bash.SHOW_FORECAST,
    `[ "$mode" = --yes ] || { read -r -p '${bash.QUESTION} ' reply && [ "$reply" = y ]; } || fail 'Nothing was changed.'`,
    bash.KEEP_SNAPSHOT,
  ];
}

function openingLines(loop: bash.WaveLoop, style: ScriptStyle): string[] {
  const { backup, servers, upgrade } = loop.opening;
  const once = (step: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [`if [ ! -e ${bash.doneFile(step)} ]; then`, ...indented([...lines, `: >${bash.doneFile(step)}`]), 'fi'];
  const upgrading = taskLines(upgrade, style);
  return [
    ...once(
      'backup',
      backup.flatMap((command) => commandLines(command, style)),
    ),
    ...(servers.length === 0
      ? once('control-plane', upgrading)
      : bash.forEachHost(
          once('control-plane-$host', [bash.askGate(loop), bash.CHECK_LOCK, ...upgrading]),
          servers.map(shellWord).join(' '),
        )),
  ];
}

function loopLines(loop: bash.WaveLoop, style: ScriptStyle): string[] {
  const { work, reboot, waits } = loop.cycle;
  const rebooting = reboot && [
    ...bash.checkDrained(loop.cycle),
    ...commandLines(reboot.record, style),
    `mark "$host" "rebooting \${${style.bootId}}"`,
    ...commandLines(reboot.start, style),
  ];
  return [
    `answer=$(${bash.ASK_NEXT})`,
    '[ -n "$answer" ] || break',
    'read -r wave <<<"$answer"',
    ...bash.beginWave(loop),
    ...(work.length > 0 ? bash.forEachHost(taskLines(work, style)) : []),
    ...(rebooting ? bash.forEachHost(rebooting) : []),
    ...bash.forEachHost([...taskLines(waits, style), ...bash.FINISH_HOST]),
    "wave=''",
  ];
}

export function waveScriptOf(loop: bash.WaveLoop): string {
  const { site, work, reboot, waits } = loop.cycle;
  const style = styleOf(site, { variable: 'host' });
  const tasks = [...loop.opening.upgrade, ...work, ...waits];
  const commands = [...loop.opening.backup, ...tasks.map(({ command }) => command), ...Object.values(reboot ?? {})];
  return [
    '#!/usr/bin/env bash',
    `# ${bash.describeLoop(loop)}`,
    '# Usage: SCRIPT [--dry-run | --yes] [options of premortem waves --next, such as --check COMMAND or --wait 30m]',
    '# After a failure or an interruption, run the script again: the nodes carry its progress.',
    'set -euo pipefail',
    '',
    ...bash.settings(loop),
    `me="$(id -un)@$(uname -n) $$" mode='' wave=''`,
    'case ${1:-} in --dry-run | --yes) mode=$1; shift ;; esac',
    bash.GATE_OPTIONS,
    ...(site.addresses.length > 0 && commands.some(({ text }) => text.includes(ADDRESS)) ? [addressTable(site)] : []),
    ...(reboot ? ['declare -A boot_ids'] : []),
    '',
    ...(bash.usesSsh(loop) ? [`remote() { ${SSH} "$@"; }`] : []),
    ...bash.FUNCTIONS,
    ...prelude().flatMap(([isNeeded, text]) => (text !== RETRY && commands.some(isNeeded) ? text : [])),
    ...commands.filter(({ helper }) => helper !== undefined).flatMap(helperFunction),
    ...definition(
      'begin',
      'Check the cluster and the access, take the lock, show the forecast, and ask',
      unread(beginLines(loop).join('\n')),
    ),
    '',
    'begin',
    ...openingLines(loop, style),
    'while :; do',
    ...indented(loopLines(loop, style)),
    'done',
    `rm -r "$state" ${SKIP}`,
    '',
  ].join('\n');
}
