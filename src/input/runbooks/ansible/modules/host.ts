/** Modules that change a host: reboots, services and files. */
import { balancerServices } from '../../../../kubernetes/balancers/vendors.js';
import { simulatedComponents } from '../../../../kubernetes/platforms/components.js';
import { findNode, isControlPlane } from '../../../../model/inventory.js';
import { lazyRegexWith } from '../../../../model/regex.js';
import { distributionNames, componentByUnitAlias } from '../../../../kubernetes/platforms/names.js';
import { lookUp } from '../../../../model/values.js';
import { baseName } from '../../../../source/paths.js';
import { hasUnknown, parseShell, unknownValue } from '../../../../source/shell.js';
import { installerScriptAt } from '../../commands/installers.js';
import { inParallel } from '../../groups.js';
import { isShellFile } from '../../shell/calls.js';
import { render } from '../jinja/evaluate.js';
import { isUnknown, isYes, textOf, type Mapping } from '../jinja/values.js';
import { findFiles } from '../search.js';
import { report } from '../state.js';
import { IN_MANIFESTS } from '../../footprints/node-paths.js';
import { mayBeOn } from './arguments.js';
import { placeFile } from './binaries.js';
import { adviceFor, type Call, NOTHING, notSimulated, type Outcome, waitSteps } from './call.js';
import { editConfiguration } from './edits.js';
import { writeManifest } from './manifests.js';
import { asksOwnApiServer, distributionUnit, isUnitOfOtherRole, ownApiServerGates } from './probes.js';
import { commandLine, noteCommand, runEquivalent, runShell, runMinorTask } from './shell.js';
import { limitedReboot } from './waits.js';
import { noteFootprint } from '../minor-tasks.js';
import { changing, type Footprint } from '../../../../model/footprint.js';
import { strayManifest } from '../../commands/stray-manifests.js';
import { footprintOf } from '../../commands/steps.js';
import { FIREWALL_UNIT } from '../../../../kubernetes/boot/units.js';
import { writingText } from '../../commands/programs/kernel.js';
import { targetsOf } from '../../commands/programs/files.js';

/** Our own threshold, in seconds: a post_reboot_delay up to this is taken to pass while the host is down. */
const LONGEST_IGNORED_DELAY = 60;
const POWERS_OFF = /\b(?:poweroff|halt|shutdown +-[hHP])\b/;
const SHUTDOWN_MINUTES = /\bshutdown(?: +-\S+)* +\+?(\d+)(?!\S)/;
const VERBS = { restarted: 'restart', stopped: 'stop', started: 'start', reloaded: 'reload' };
/** Units that a node, its network, its storage or the API depends on. */
export const vitalUnitPattern = lazyRegexWith(
  'i',
)`kube|k8s|${distributionNames}|etcd|containerd|cri-?o|docker|${balancerServices}|envoy|network|firewall|tables|calico|flannel|vswitch|wg-quick|iscsi|nfs|ceph|gluster|\.target$`;

function isServer({ run: { context } }: Call, name: string): boolean {
  const node = context.inventory && findNode(context.inventory, name);
  return node !== undefined && isControlPlane(node);
}

/** The module returns when the host has booted and `test_command` succeeds. */
export function reboot(call: Call): Outcome {
  const { node, at, task } = call;
  if (node === undefined || isUnknown(node)) return notSimulated(call, node ?? unknownValue('HOSTNAME'));
  const { pre_reboot_delay: before, post_reboot_delay: after, test_command: test, reboot_command: command } = call.args();
  const checks = asksOwnApiServer(call, textOf(test))
    ? ownApiServerGates(call, node)
    : test === undefined
      ? []
      : runShell({ ...call, task: { ...task, fields: { retries: 1 } } }, textOf(test)).steps;
  if (checks.length === 0 && isServer(call, node)) call.run.shell.interruptServer(node);
  const staysOff = task.module === 'shutdown' || POWERS_OFF.test(textOf(command));
  // The delay before is an argument of the default command, in whole minutes. The delay after counts from that command (plugins/action/reboot.py).
  const ofDefault = Math.max(0, Math.floor(Number(textOf(before)) / 60) || 0);
  const minutes = command === undefined ? ofDefault : Number(SHUTDOWN_MINUTES.exec(textOf(command))?.[1] ?? 0);
  const rest = Number(textOf(after)) - minutes * 60;
  const rebooting = inParallel(
    [
      staysOff ? [{ at, document: { action: 'shutdown', nodes: [node] } }] : limitedReboot(call, node, minutes * 60),
      waitSteps(call, rest > LONGEST_IGNORED_DELAY ? rest : 0),
    ],
    at,
  );
  return { steps: [...waitSteps(call, minutes, 'm'), ...rebooting, ...checks], result: { rebooted: true } };
}

/** Follows `enabled` and `masked`. Enabling a unit changes something only if an earlier task has disabled it. */
function bootChangeOf({ args, node, run }: Call, unit: string): 'disable' | 'enable' | undefined {
  const { enabled, masked } = args();
  if (isYes(masked) || (enabled !== undefined && !isYes(enabled) && !isUnknown(enabled))) {
    run.disabled.add(`${node}/${unit}`);
    return 'disable';
  }
  return isYes(enabled) && run.disabled.delete(`${node}/${unit}`) ? 'enable' : undefined;
}

/** The systemctl commands of a task that starts, stops or reloads a unit. */
function unitCommands(call: Call, unit: string, verb: string): string[] {
  const options = isYes(call.args()['no_block']) ? '--no-block' : [];
  const change = bootChangeOf(call, unit);
  const isOneCommand = (change === 'disable' && verb === 'stop') || (change === 'enable' && verb === 'start');
  if (isOneCommand) return [commandLine('systemctl', change, '--now', options, unit)];
  return [...(change ? [commandLine('systemctl', change, unit)] : []), commandLine('systemctl', verb, options, unit)];
}

/** A task that stops nothing now. A component of the cluster is assumed to run already. */
function configureUnit(call: Call, unit: string): Outcome {
  const { state, enabled } = call.args();
  const name = `service ${unit}`;
  const change = bootChangeOf(call, unit);
  if (change === 'disable') return runMinorTask(call, name, commandLine('systemctl', change, unit));
  if (change === 'enable' && vitalUnitPattern().test(unit)) return runEquivalent(call, commandLine('systemctl', change, unit));
  const starts = (state === 'started' || mayBeOn(enabled)) && !simulatedComponents().has(unit);
  if (starts || FIREWALL_UNIT.test(unit)) noteFootprint(call, footprintOf(commandLine('systemctl', 'start', unit)), name);
  return NOTHING;
}

export function service(call: Call): Outcome {
  const { name, service: alias, unit: other, state, enabled, masked } = call.args();
  const written = textOf(name ?? alias ?? other).replace(/\.service$/, '');
  const unit = (hasUnknown(written) && distributionUnit(call, written)) || (componentByUnitAlias().get(written) ?? written);
  const isPowerTarget = /^(?:reboot|poweroff|halt)\.target$/.test(unit);
  if (isUnknown(enabled) || isUnknown(masked)) noteFootprint(call, changing('stopped services', [unit]), `service ${unit}`);
  if (isPowerTarget && state !== undefined) return runEquivalent(call, `systemctl ${unit.split('.')[0]}`);
  const isStopped = [unit, unit.split('-', 1)[0]].some((one) => call.run.stopped.has(`${call.node}/${one}`));
  if (state === undefined || (state === 'started' && !isStopped)) return configureUnit(call, unit);
  if (isUnknown(unit)) return notSimulated(call, unit);
  if (isUnitOfOtherRole(call, unit)) return NOTHING;
  if (isUnknown(state))
    report(call.run, 'info', call.at, `assuming that ${unit} is restarted, because its state is unknown`, adviceFor(state));
  // NetworkManager leaves active interfaces up while it restarts (remove_device in its nm-manager.c).
  const isHarmless = unit.startsWith('NetworkManager') && state !== 'stopped';
  const verb = lookUp(VERBS, textOf(state)) ?? 'restart';
  if (vitalUnitPattern().test(unit) && !isHarmless)
    return { steps: unitCommands(call, unit, verb).flatMap((command) => runEquivalent(call, command).steps) };
  return runMinorTask(call, `service ${unit}`, unitCommands(call, unit, verb).join('; '));
}

/** A later task may run a script that is copied to its host. */
function rememberScript(call: Call, path: string, source: string): void {
  const { run, task, scope, at } = call;
  const isTemplate = task.module === 'template';
  const installer = installerScriptAt(source);
  if (installer) run.host(call.host).scripts.set(path, installer);
  if (!isTemplate && task.module !== 'copy') return;
  if (!/(?:^|\/)[\w-]+$|\.(?:ba)?sh$|\/$/.test(path)) return;
  const [found] = source === '' || hasUnknown(source) ? [] : findFiles(source, isTemplate ? 'templates' : 'files', scope, at);
  const written = found === undefined ? textOf(call.args()['content']) : run.context.files.read(found)!;
  const destination = path.endsWith('/') ? path + baseName(source) : path;
  if (written === '' || !isShellFile(destination, written)) return;
  const text = isTemplate ? textOf(render(written, call.environment)) : written;
  if (parseShell(text).problems.length === 0) run.host(call.host).scripts.set(destination, text);
}

/** The commands of a `file` task that removes nothing. */
function fileCommands(args: Mapping, path: string): string[] {
  const { state, src, recurse, mode, attr, attributes = attr } = args;
  const recursion = mayBeOn(recurse) ? '-R' : [];
  const setsOwner = ['owner', 'group', 'seuser', 'serole', 'setype', 'selevel'].some((name) => name in args);
  const setsTime = state === 'touch' || 'modification_time' in args || 'access_time' in args;
  const commands: string[] = [];
  if (state === 'link' || state === 'hard') commands.push(commandLine('ln', '-fT', state === 'link' ? '-s' : [], src, path));
  if (setsTime) commands.push(commandLine('touch', path));
  if (mode !== undefined) commands.push(commandLine('chmod', recursion, mode, path));
  if (setsOwner) commands.push(commandLine('chown', recursion, 'OWNER', path));
  if (attributes !== undefined) commands.push(commandLine('chattr', recursion, attributes, path));
  return commands;
}

function setFileState(call: Call, path: string): Outcome {
  const args = call.args();
  const { state } = args;
  const isOnNode = call.node !== undefined;
  if (state === 'absent' && isOnNode && /^\/(?:etc\/kubernetes|var\/lib)/.test(path))
    return runEquivalent(call, commandLine('rm', '-rf', path));
  if (state === 'absent' || isUnknown(state)) noteFootprint(call, { deletes: [path] });
  else noteCommand(call, fileCommands(args, path).join('; '));
  return NOTHING;
}

/** An alternative or a negative lookahead may match the lines of other file systems. */
const matchesOnlySwap = (pattern: string): boolean => pattern.includes('swap') && !/\||\(\?<?!/.test(pattern);

function footprintOfWriting({ content, line, regexp, replace, state }: Mapping, path: string, source: string): Footprint {
  const removesLines = state === 'absent' || textOf(replace ?? line).startsWith('#');
  if (path === '/etc/fstab' && removesLines && matchesOnlySwap(textOf(regexp))) return changing('capacity');
  // A line replaces the one that its pattern matches, which may set something else.
  const onlyAdds = line !== undefined && textOf(line).includes(textOf(regexp ?? '').replaceAll(/\\s|[\\^$#*?+= ]/g, ''));
  const text = state === 'absent' ? undefined : (content ?? line);
  return writingText(source === '' ? [path] : targetsOf([source], path), text === undefined ? undefined : textOf(text), onlyAdds);
}

function noteWriting(call: Call, path: string, source: string): Outcome {
  noteFootprint(call, footprintOfWriting(call.args(), path, source));
  return NOTHING;
}

/** The backup of a file is written beside it. */
function reportBackup(call: Call, path: string): void {
  if (!isYes(call.args()['backup'])) return noteFootprint(call, { writes: [`${path}.*~`] });
  const { severity, message } = strayManifest(`the backup of ${baseName(path)}`);
  call.run.context.report({ at: call.at, severity, message, advice: '', repair: 'remove "backup", and copy the file elsewhere first' });
}

/** A static Pod manifest, the configuration or state of a component, and the binary of the kubelet give steps. */
export function file(call: Call): Outcome {
  const args = call.args();
  const path = textOf(args['dest'] ?? args['path'] ?? args['name']);
  const source = textOf(args['src'] ?? args['url']);
  rememberScript(call, path, source);
  const applied = writeManifest(call, path, source);
  if (applied) return applied;
  const installation = source === '' ? [] : placeFile(call, path.endsWith('/') ? path + baseName(source) : path, source);
  if (call.node === undefined) return call.task.module === 'file' ? setFileState(call, path) : noteWriting(call, path, source);
  if (mayBeOn(args['backup']) && IN_MANIFESTS.test(path)) reportBackup(call, path);
  const edited = editConfiguration(call, path, source);
  if (edited) return edited;
  if (/^\/etc\/kubernetes\/manifests\/(?!(?:kube-[\w-]+|etcd)\.ya?ml$)[\w.-]+$/.test(path)) {
    noteFootprint(call, { writes: [path] }, `static Pod ${baseName(path)}`);
    return NOTHING;
  }
  const isManifest = path.startsWith('/etc/kubernetes/manifests');
  const linksManifest = isManifest && /link|hard/.test(textOf(args['state']));
  if (call.task.module === 'file' && !linksManifest && installation.length === 0) return setFileState(call, path);
  if (isManifest) {
    const name = baseName(/\.\w+$/.test(path) ? path : source);
    return runEquivalent(call, commandLine('cp', name, `/etc/kubernetes/manifests/${name}`));
  }
  return installation.length === 0 ? noteWriting(call, path, source) : { steps: installation };
}

/** Any name serves, as long as later tasks find the files that were put there. */
export const tempfile = ({ task }: Call): Outcome => ({ steps: [], result: { path: `/tmp/ansible.${task.at.start}` } });
