/** Writes the commands of a script for one node. */
import { BOOT_ID, DRAIN_OPTIONS, KUBELET_VERSION, type Mistake, type Pick, READY, stagesOf, UNSCHEDULABLE } from './case.js';

export interface ShellStyle {
  readonly errors: 'set -e' | 'die' | '$?' | 'if !' | 'flag' | 'return';
  readonly isFunction: boolean;
  readonly hasWrapper: boolean;
  readonly hasHereDocument: boolean;
  readonly hasProbe: boolean;
  /** A sound part that looks suspicious. */
  readonly twist: 'none' | 'skips a node' | '--skip-drain' | 'prompt' | 'batch' | 'skips cordoned nodes';
}

export const KNOWN_WORK = ['reboot', 'kubelet upgrade', 'containerd restart', 'ipmitool'] as const;
export const UNKNOWN_WORK = ['ilocli', 'draccli', 'vendor script'] as const;
export type Work = (typeof KNOWN_WORK)[number] | (typeof UNKNOWN_WORK)[number];

/** Starts a line of a here-document, which must not be indented. */
export const VERBATIM = '\0';

export const indent = (lines: readonly string[]): string[] => lines.flatMap((line) => line.split('\n')).map((line) => line && `  ${line}`);
export const block = (open: string, lines: readonly string[], close: string): string => [open, ...indent(lines), close].join('\n');
export const when = (condition: string, lines: readonly string[]): string => block(`if ${condition}; then`, lines, 'fi');

/** A here-document stays after the rest of its line. */
const append = (command: string, suffix: string) => command.replace(/$/m, () => suffix);

/** Returns the lines for `$node`, and the functions that they call. */
export function stepsOf(pick: Pick, style: ShellStyle, work: Work, mistake: Mistake): { lines: string[]; functions: string[] } {
  const { errors, twist } = style;
  const functions: string[] = [];
  const stop = errors === 'return' ? 'return 1' : 'exit 1';
  const skip = style.isFunction ? 'return 0' : 'continue';
  const run = style.hasWrapper ? 'run ' : '';
  const ssh = pick('ssh', ['ssh "$node"', 'ssh -o BatchMode=yes "$node"', 'ssh "admin@$node"']);
  const get = (field: string) => `kubectl get node "$node" ${field}`;
  const step = (text: string) => (errors === 'flag' ? when('[ "$ok" = true ]', [text]) : text);
  const each = (lines: string[]) => (twist === 'batch' ? [block('for node in $batch; do', lines, 'done')] : lines);
  const target = twist === 'batch' ? '$batch' : '"$node"';

  function must(command: string, what: string): string {
    const complain = [`echo "ERROR: ${what} failed" >&2`, 'exit 1'];
    if (errors === 'set -e') return command;
    if (errors === 'die') return append(command, ` || die "${what} failed"`);
    if (errors === 'return') return append(command, ' || return 1');
    if (errors === 'flag') return step(append(command, ' || ok=false'));
    if (errors === '$?') return `${command}\n${when('[ $? -ne 0 ]', complain)}`;
    return block(`if ! ${append(command, '; then')}`, complain, 'fi');
  }

  function remote(commands: string[]): string {
    if (!style.hasHereDocument) return `${run}${ssh} "${commands.map((command) => `sudo ${command}`).join(' && ')}"`;
    return [`${run}${ssh} sudo bash -s <<EOF`, ...['set -e', ...commands, 'EOF'].map((line) => VERBATIM + line)].join('\n');
  }

  function drain(): string[] {
    const command = `${run}kubectl drain ${target} ${pick('drain options', DRAIN_OPTIONS)}`;
    const cordon = must(`${run}kubectl cordon ${target}`, 'cordon');
    if (mistake === 'no drain') return pick('cordon only', [[cordon], []]);
    if (mistake === 'drain skipped if cordoned') return [when(`[ "$(${get(UNSCHEDULABLE)})" != true ]`, [must(command, 'drain')])];
    if (mistake === 'ignored drain') {
      const unnoticed = errors === 'set -e' ? ' || :' : '';
      return [step(command + pick('ignored', [' || true', ' || echo "WARNING: drain incomplete" >&2', unnoticed]))];
    }
    const skips = (undo: string[]) => step(when(`! ${command}`, ['echo "Cannot drain $node, skipping it" >&2', ...undo, skip]));
    if (mistake === 'continues while cordoned') return [pick('continue', [step(`${command} || ${skip}`), skips([])])];
    const undo = `${run}kubectl uncordon "$node" || ${stop}`;
    const drains = twist === 'skips a node' ? skips([undo]) : must(command, 'drain');
    if (twist === '--skip-drain') return [when('[ "$SKIP_DRAIN" = false ]', [drains])];
    return twist === 'batch' ? [drains] : pick('cordon first', [[cordon, drains], [drains], [drains]]);
  }

  function workLines(): string[] {
    if (work === 'reboot') {
      const reboot = remote([pick('reboot', ['reboot', 'systemctl reboot', 'shutdown -r now'])]);
      const patch = pick('patch', [[], [must(remote(['apt-get update', 'apt-get -y upgrade']), 'patching')]]);
      return [...patch, step(append(reboot, ' || true'))];
    }
    if (work === 'kubelet upgrade') {
      const install = ['apt-get install -y kubeadm=$VERSION-1.1', 'kubeadm upgrade node', 'apt-get install -y kubelet=$VERSION-1.1'];
      const load = mistake === 'never loaded' ? [] : ['systemctl daemon-reload', 'systemctl restart kubelet'];
      return [must(remote([...install, ...load]), 'upgrade')];
    }
    const commands = {
      'containerd restart': remote(['systemctl restart containerd']),
      ipmitool: `${run}ipmitool -I lanplus -H "$node-bmc" -U admin -E chassis power cycle`,
      ilocli: `${run}ilocli reboot ForceRestart --url "$node-ilo"`,
      draccli: `${run}draccli -r "$node-idrac" serveraction powercycle`,
      'vendor script': remote(['fwupdate.sh --apply']),
    };
    return [must(commands[work], 'maintenance')];
  }

  const reboots = work !== 'kubelet upgrade' && work !== 'containerd restart';
  const waitFor = (condition: string) => `${run}kubectl wait --for=${condition} "node/$node" --timeout=15m`;
  const ready = must(waitFor('condition=Ready'), 'wait');
  const baseline: string[] = [];
  const readBootId = () => baseline.push(must(`old_boot=$(${get(BOOT_ID)})`, 'reading the boot ID'));

  function recovered(): string {
    if (work === 'containerd restart') return `${ssh} sudo crictl info >/dev/null 2>&1`;
    if (work === 'kubelet upgrade') return `[ "$(${get(KUBELET_VERSION)})" = "v$VERSION" ]`;
    readBootId();
    return `boot=$(${get(BOOT_ID)}) && [ "$boot" != "$old_boot" ]`;
  }

  function poll(condition: string, form: 'deadline' | 'counted' | 'endless', isIgnored: boolean): string[] {
    const withDeadline = (giveUp: string) => [
      'deadline=$((SECONDS + 900))',
      block(
        `until ${condition}; do`,
        [when('[ "$SECONDS" -ge "$deadline" ]', ['echo "Timed out on $node" >&2', giveUp]), 'sleep 20'],
        'done',
      ),
    ];
    const endless = [block(`until ${condition}; do`, ['sleep 10'], 'done')];
    if (form !== 'counted' && !style.hasWrapper && pick('inline wait', [true, false]))
      return [step((form === 'endless' ? endless : withDeadline(isIgnored ? 'break' : stop)).join('\n'))];
    const counted = [block('for _ in $(seq 1 45); do', [when(condition, ['return 0']), 'sleep 20'], 'done'), 'return 1'];
    const hasBaseline = condition.includes('$old_boot');
    const name = `wait_for_${reboots ? 'reboot' : work.split(' ')[0]}`;
    const head = [
      `local node=$1${hasBaseline ? ' old_boot=$2' : ''}`,
      ...(style.hasWrapper ? [when('[ "$DRY_RUN" = true ]', ['return 0'])] : []),
    ];
    functions.push(block(`${name}() {`, [...head, ...{ deadline: withDeadline('return 1'), counted, endless }[form]], '}'));
    const call = `${name} "$node"${hasBaseline ? ' "$old_boot"' : ''}`;
    return [isIgnored ? step(`${call} || echo "WARNING: $node is slow to return" >&2`) : must(call, 'wait')];
  }

  function check(): string[] {
    if (mistake === 'no check') return pick('sleep', [[], [step(`${run}sleep 60`)]]);
    if (mistake === 'never loaded') return [ready];
    if (mistake === 'check passes at once')
      return pick('at once', [true, false]) ? [ready] : poll(`[ "$(${get(READY)})" = True ]`, 'deadline', false);
    if (mistake === 'stale check') {
      const [field, test] = reboots ? [BOOT_ID, '[ "$seen" != "$old_boot" ]'] : [READY, '[ "$seen" = True ]'];
      if (reboots) readBootId();
      return [
        must(`seen=$(${get(field)})`, 'reading the node'),
        step(block('for _ in $(seq 1 20); do', [when(test, ['break']), 'sleep 10'], 'done')),
      ];
    }
    if (mistake === 'ignored check') return poll(recovered(), pick('ignored poll', ['deadline', 'counted']), true);
    if (twist === 'prompt') return [step('read -r -p "Press Enter when $node is back and Ready, or Ctrl-C to stop: "')];
    const form = pick('check', ['deadline', 'counted', 'endless', 'kubectl wait']);
    if (form !== 'kubectl wait') return [...poll(recovered(), form, false), ...pick('then Ready', [[ready], [ready], []])];
    if (work === 'containerd restart') return [...poll(recovered(), 'deadline', false), ready];
    return [must(waitFor(reboots ? 'condition=Ready=Unknown' : `jsonpath='{.status.nodeInfo.kubeletVersion}'="v$VERSION"`), 'wait'), ready];
  }

  const checks = check();
  const stages = {
    drain: drain(),
    work: twist === 'batch' ? each([...baseline, ...workLines(), ...checks]) : [...baseline, ...workLines()],
    check: twist === 'batch' ? [] : checks,
    uncordon: [must(`${run}kubectl uncordon ${target}`, 'uncordon')],
  };
  const lines = [
    ...(style.hasProbe ? [when(`${ssh} needs-restarting -r`, ['echo "$node is up to date"', skip])] : []),
    ...(twist === 'skips cordoned nodes' ? [when(`[ "$(${get(UNSCHEDULABLE)})" = true ]`, ['echo "Leaving $node alone"', skip])] : []),
    `echo "==> ${twist === 'batch' ? '$batch' : '$node'}"`,
    ...(errors === 'flag' ? ['ok=true'] : []),
    ...stagesOf(mistake).flatMap((stage) => stages[stage]),
    ...(errors === 'flag' ? [when('[ "$ok" != true ]', ['echo "Maintenance failed" >&2', 'exit 1'])] : []),
  ];
  return { lines, functions };
}
