/** Generates a script: its options, its list of nodes and its loop. */
import { type Case, type Mistake, mistakeOf, pickerOf, VERSION } from './case.js';
import { block, KNOWN_WORK, type ShellStyle, stepsOf, UNKNOWN_WORK, VERBATIM, type Work, when } from './shell-steps.js';
import { NODES } from './stand-ins.js';

const LIST_NODES = "kubectl get nodes -l '!node-role.kubernetes.io/control-plane' --no-headers -o custom-columns=:metadata.name";
const LISTS = ['literal', 'array', 'arguments', 'kubectl', 'while read', 'xargs'] as const;
const ENTRIES = ['plain', 'main', '-y', '--apply', 'subcommand', 'two subcommands'] as const;
const TWISTS = ['none', 'none', 'skips a node', '--skip-drain', 'prompt', 'batch', 'skips cordoned nodes'] as const;

/** Replaces a twist that would cure the mistake or add one, or that the loop cannot have. */
function fitting(twist: ShellStyle['twist'], mistake: Mistake, list: string): ShellStyle['twist'] {
  if (twist === 'batch' && mistake !== 'none') return 'none';
  if (twist === 'skips a node' && mistake === 'late drain') return 'none';
  if (twist === 'prompt' && (mistake !== 'none' || list === 'xargs')) return 'none';
  return twist === 'skips cordoned nodes' && mistake === 'drain skipped if cordoned' ? 'none' : twist;
}

export function shellCase(seed: number): Case {
  const pick = pickerOf('shell', seed);
  const mistake = mistakeOf(pick);
  const work = mistake === 'never loaded' ? 'kubelet upgrade' : pick('work', [...KNOWN_WORK, ...UNKNOWN_WORK]);
  const entry = pick('entry', ENTRIES);
  const twist = fitting(pick('twist', TWISTS), mistake, pick('list', LISTS));
  const list = twist === 'batch' ? 'batches' : pick('list', LISTS);
  const errors = list === 'xargs' ? 'return' : pick('errors', ['set -e', 'set -e', 'die', '$?', 'if !', 'flag', 'return']);
  const style: ShellStyle = {
    errors,
    twist,
    isFunction: errors === 'return' || mistake === 'parallel' || pick('function', [true, false]),
    hasWrapper: pick('wrapper', [true, false, false]),
    hasHereDocument: pick('here-document', [true, false, false]),
    hasProbe: twist !== 'batch' && pick('probe', [true, false, false, false]),
  };
  const functions = new Set<string>();
  const works: Work[] = [];

  function loop(name: string, ownWork: Work, ownMistake: Mistake): string[] {
    const steps = stepsOf(pick, style, ownWork, ownMistake);
    const variable = list === 'batches' ? 'batch' : 'node';
    const isParallel = ownMistake === 'parallel';
    works.push(ownWork);
    for (const text of steps.functions) functions.add(text);
    if (style.isFunction) functions.add(block(`${name}() {`, [`local ${variable}=$1`, ...steps.lines], '}'));
    if (list === 'xargs') {
      const names = [...functions].map((text) => text.split('(')[0]);
      const jobs = isParallel ? `-P ${pick('jobs', [0, 8, 10])} ` : '';
      return [`export -f ${names.join(' ')}`, `${LIST_NODES} |\n  xargs ${jobs}-I{} bash -c '${name} "$1" || exit 255' _ {} || exit 1`];
    }
    const call = `${name} "$${variable}"${isParallel ? ' &' : errors === 'return' ? ' || exit 1' : ''}`;
    const [open, close = 'done'] = {
      literal: [`for node in ${NODES.join(' ')}; do`],
      array: ['for node in "${NODES[@]}"; do'],
      arguments: ['for node in "$@"; do'],
      kubectl: [`for node in $(${LIST_NODES}); do`],
      'while read': ['while read -r node <&3; do', pick('source', ['done 3< nodes.txt', `done 3< <(${LIST_NODES})`])],
      batches: ['for batch in "worker-1 worker-2" "worker-3 worker-4"; do'],
    }[list];
    const joins = ['for job in "${jobs[@]}"; do wait "$job" || exit 1; done'];
    if (isParallel) return ['jobs=()', block(open, [call, 'jobs+=($!)'], close), ...joins];
    return [block(open, style.isFunction ? [call] : steps.lines, close)];
  }

  if (errors === 'die') functions.add('die() { echo "$(date +%T) ERROR: $*" >&2; exit 1; }');
  if (style.hasWrapper) functions.add(block('run() {', ['if [ "$DRY_RUN" = true ]; then', '  echo "+ $*"', 'else', '  "$@"', 'fi'], '}'));

  const options = [
    ...(entry === '-y' ? [['y', 'yes', 'CONFIRMED', 'false', 'true']] : []),
    ...(entry === '--apply' && !style.hasWrapper ? [['a', 'apply', 'APPLY', 'false', 'true']] : []),
    ...(style.hasWrapper
      ? [entry === '--apply' ? ['a', 'apply', 'DRY_RUN', 'true', 'false'] : ['n', 'dry-run', 'DRY_RUN', 'false', 'true']]
      : []),
    ...(twist === '--skip-drain' ? [['s', 'skip-drain', 'SKIP_DRAIN', 'false', 'true']] : []),
  ].map(([short, long, variable, initial, value]) => ({ short, long, variable, initial, value }));
  const parser = pick('parser', ['getopts', 'while']);
  const flagOf = ({ short, long }) => (parser === 'getopts' ? `-${short}` : `--${long}`);
  const usage = `echo "usage: $0 ${options.map((option) => `[${flagOf(option)}]`).join(' ')}" >&2; exit 2`;
  const parsers = {
    getopts: [
      block(
        `while getopts ${options.map(({ short }) => short).join('')} opt; do`,
        [block('case $opt in', [...options.map((one) => `${one.short}) ${one.variable}=${one.value} ;;`), `*) ${usage} ;;`], 'esac')],
        'done',
      ),
      'shift $((OPTIND - 1))',
    ],
    while: [
      block(
        'while [ $# -gt 0 ]; do',
        [
          block(
            'case "$1" in',
            [...options.map((one) => `-${one.short} | --${one.long}) ${one.variable}=${one.value} ;;`), `-*) ${usage} ;;`, '*) break ;;'],
            'esac',
          ),
          'shift',
        ],
        'done',
      ),
    ],
  };

  const own = loop('maintain_node', work, mistake);
  const arms: [string, string[]][] = [['maintain', own]];
  if (entry === 'two subcommands') {
    const [name, otherWork] = work === 'kubelet upgrade' ? (['reboot', 'reboot'] as const) : (['upgrade', 'kubelet upgrade'] as const);
    arms[pick('place', ['push', 'unshift'])]([name, loop(`${name}_node`, otherWork, 'none')]);
  }
  const hasCommands = entry === 'subcommand' || entry === 'two subcommands';
  const cases = [['status', ['kubectl get nodes -o wide']] as const, ...arms].map(([name, lines]) =>
    block(`${name})`, [...(list === 'arguments' && name !== 'status' ? ['shift'] : []), ...lines], '  ;;'),
  );
  const unknownCommand = `*) echo "usage: $0 status|${arms.map(([name]) => name).join('|')}" >&2; exit 2 ;;`;
  let body = hasCommands ? [block('case "${1:-status}" in', [...cases, unknownCommand], 'esac')] : own;
  if (entry === '-y') body = [when('[ "$CONFIRMED" != true ]', ['echo "This takes nodes down. Pass -y to go on." >&2', 'exit 1']), ...body];
  if (entry === '--apply' && !style.hasWrapper) body = [block('if $APPLY; then', body, 'else\n  echo "Nothing was changed."\nfi')];
  if (entry === 'main') body = [block('main() {', body, '}'), '', 'main "$@"'];

  const exported = list === 'xargs' ? 'export ' : '';
  const settings = [
    ...(list === 'array' ? [`NODES=(${NODES.join(' ')})`] : []),
    ...(works.includes('kubelet upgrade') ? [`${exported}VERSION=${VERSION}`] : []),
    ...options.map(({ variable, initial }) => `${exported}${variable}=${initial}`),
  ];
  const mode = errors === 'set -e' ? pick('mode', ['set -e', 'set -euo pipefail']) : pick('mode', ['set -u', 'set -uo pipefail']);
  const head = ['#!/usr/bin/env bash', '# Rolling maintenance of the worker nodes.', mode];
  const paragraphs = [head, settings, ...[...functions].map((text) => [text]), options.length > 0 ? parsers[parser] : [], body];
  const text = paragraphs.filter((lines) => lines.length > 0).map((lines) => lines.join('\n'));

  const passed = options.filter(({ long }) => long !== 'skip-drain').map(flagOf);
  const flagSets = passed.reduce<string[][]>((sets, flag) => [...sets, ...sets.map((set) => [...set, flag])], [[]]);
  const commands = hasCommands ? [['status'], ...arms.map(([name]) => [name])] : [[]];
  const script = `${text.join('\n\n').replace(new RegExp(` *${VERBATIM}`, 'g'), '')}\n`;
  return {
    format: 'shell',
    seed,
    entry: 'maintain.sh',
    files: { 'maintain.sh': script, ...(script.includes('nodes.txt') && { 'nodes.txt': `${NODES.join('\n')}\n` }) },
    calls: flagSets.flatMap((flags) => commands.map((command) => [...flags, ...command, ...(list === 'arguments' ? NODES : [])])),
    mistake,
    work,
    isKnownWork: KNOWN_WORK.some((known) => known === work),
    style: { entry, list, ...style },
  };
}
