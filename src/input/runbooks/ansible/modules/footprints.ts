/** Modules that are judged by what they touch. Their arguments follow `ansible-doc`. */
import { changing, type Footprint, type HostPart, UNKNOWN_FOOTPRINT } from '../../../../model/footprint.js';
import { registered } from '../../../../model/registry.js';
import { isUnknown, isYes, listOf, type Mapping, namesOf, textOf } from '../jinja/values.js';
import { noteFootprint } from '../minor-tasks.js';
import { writingText } from '../../commands/programs/kernel.js';
import { splitHost } from '../../footprints/paths.js';
import { mayBeOn } from './arguments.js';
import { type Module, NOTHING } from './call.js';
import { commandLine, noteCommand, runMinorTask } from './shell.js';

const pathOf = ({ dest, path = dest, name = path }: Mapping): string => textOf(path ?? name);

const onFiles =
  (footprintOf: (args: Mapping) => Footprint): Module =>
  (call) => {
    noteFootprint(call, footprintOf(call.args()));
    return NOTHING;
  };

const touching =
  (footprintOf: (args: Mapping) => Footprint): Module =>
  (call) => {
    noteFootprint(call, footprintOf(call.args()));
    return NOTHING;
  };

const asCommand =
  (commandOf: (args: Mapping) => string): Module =>
  (call) => {
    noteCommand(call, commandOf(call.args()));
    return NOTHING;
  };

/** Without `dest`, the archive lies beside its only file. */
function archive({ path, dest, remove }: Mapping): Footprint {
  return { writes: [dest === undefined ? `${textOf(path)}.gz` : textOf(dest)], deletes: mayBeOn(remove) ? namesOf(path) : [] };
}

const unarchive = ({ dest, extra_opts: options }: Mapping): string => commandLine('tar', '-x', '-C', dest, listOf(options));

/** rsync runs on the machine that runs the playbook, or on the delegate. Its other end is the host of the play. */
const synchronize: Module = (call) => {
  const { src, dest, mode = 'push', delete: deletes, rsync_opts: options, rsync_path: program } = call.args();
  const isDelegated = call.host !== call.target.host;
  const isLocal = !isDelegated && call.node === undefined;
  const onHost = (path: unknown): string =>
    isLocal || splitHost(textOf(path)).host !== undefined ? textOf(path) : `${call.target.host}:${textOf(path)}`;
  const flags = [...(mayBeOn(deletes) ? ['--delete'] : []), ...(program ? [`--rsync-path=${textOf(program)}`] : []), ...listOf(options)];
  const runner = isDelegated ? call : { ...call, node: undefined };
  const copy = (source: string, target: string): void => noteCommand(runner, commandLine('rsync', '-a', flags, source, target));
  if (mode !== 'pull') copy(textOf(src), onHost(dest));
  if (mode !== 'push') copy(onHost(src), textOf(dest));
  return NOTHING;
};

/** A parameter that is removed gets its default at the next boot. */
const sysctl: Module = (call) => {
  const { key, name = key, val, value = val, state, sysctl_file: file } = call.args();
  const isRemoved = state === 'absent' || isUnknown(state);
  const setting = `${textOf(name)}=${isRemoved ? '' : textOf(typeof value === 'boolean' ? Number(value) : value)}`;
  if (file !== undefined) noteFootprint(call, writingText([textOf(file)], setting, true));
  return runMinorTask(call, 'sysctl', commandLine('sysctl', '-w', setting));
};

/** `persistent: absent` keeps the module from being loaded at the next boot. */
const modprobe: Module = (call) => {
  const { name, params, state = 'present', persistent } = call.args();
  if (persistent === 'absent' || isUnknown(persistent)) noteFootprint(call, { writes: ['/etc/modules-load.d'] });
  return runMinorTask(call, 'modprobe', commandLine('modprobe', state === 'present' ? [] : '-r', name, params || []));
};

function postgresql({ state, target }: Mapping): Footprint {
  return state === 'dump' ? { writes: [textOf(target)] } : { calls: ['data'] };
}

function mysql({ state, target, single_transaction: isTransaction, skip_lock_tables: skipsLocks }: Mapping): Footprint {
  if (state !== 'dump') return { calls: ['data'] };
  return { writes: [textOf(target)], calls: [isYes(isTransaction) || isYes(skipsLocks) ? 'query' : 'lock'] };
}

/** By default, an upload replaces an object that differs. */
function objectStore({ mode, dest, bucket, object = '**', force, overwrite = force }: Mapping): Footprint {
  if (mode === 'get') return { writes: [textOf(dest)] };
  if (mode === 'list' || mode === 'getstr' || mode === 'geturl') return { calls: ['query'] };
  if (mode !== 'put' && mode !== 'copy') return { calls: ['data'] };
  const keepsObject = mode === 'put' && (overwrite === false || overwrite === 'never');
  return { calls: ['backup'], uploads: keepsObject ? [] : [`s3://${textOf(bucket)}/${textOf(object).replace(/^\//, '')}`] };
}

/** The file arrives on the machine that runs the playbook. */
const fetch: Module = (call) => {
  noteFootprint({ ...call, node: undefined }, { writes: [textOf(call.args()['dest'])] });
  return NOTHING;
};

function pip({ name, state = 'present', virtualenv, extra_args: options = '' }: Mapping): string {
  const verb = state === 'absent' || isUnknown(state) ? 'uninstall' : 'install';
  const prefix = virtualenv === undefined ? [] : ['--prefix', virtualenv];
  return `${commandLine('pip', verb, prefix, namesOf(name))} ${textOf(options)}`;
}

/** For a module whose usual file is on the allow list, and that writes another if this argument names one. */
const inFileOf =
  (argument: string, suffix = '') =>
  (args: Mapping): Footprint => ({ writes: args[argument] === undefined ? [] : [textOf(args[argument]) + suffix] });

/** Keyed by space-separated names. */
export const FOOTPRINT_MODULES: Readonly<Record<string, Module>> = {
  archive: onFiles(archive),
  unarchive: asCommand(unarchive),
  git: onFiles(({ dest }) => ({ writes: [`${textOf(dest)}/**`] })),
  synchronize,
  'assemble ini_file': onFiles((args) => ({ writes: [pathOf(args)] })),
  acl: onFiles((args) => ({ writes: [pathOf(args)], keepsContent: true })),
  // They also change an account that exists. Without `append`, `groups` removes it from all others.
  'user group': touching(() => changing('security')),
  authorized_key: onFiles(({ user, path = `~${textOf(user)}/.ssh/authorized_keys` }) => ({ writes: [textOf(path)] })),
  fetch,
  sysctl,
  modprobe,
  postgresql_db: touching(postgresql),
  mysql_db: touching(mysql),
  's3_object aws_s3': touching(objectStore),
  'mattermost rocketchat telegram discord matrix irc pushover office_365_connector_card syslogger': touching(() => ({ calls: ['notice'] })),
  postgresql_ping: touching(() => ({ calls: ['query'] })),
  pip: asCommand(pip),
  known_hosts: onFiles(inFileOf('path')),
  apt_key: onFiles(inFileOf('keyring')),
  yum_repository: onFiles(inFileOf('reposdir', '/**')),
  'apt_repository rpm_key dpkg_selections yum_versionlock dnf_versionlock': onFiles(() => changing('package sources')),
  helm_repository: onFiles(() => changing('client tools')),
  timezone: asCommand(({ name }) => commandLine('timedatectl', 'set-timezone', name)),
  // Its answers configure a package at its next upgrade.
  debconf: touching(() => UNKNOWN_FOOTPRINT),
};

const PARTS: readonly (readonly [RegExp, HostPart])[] = [
  [/^(?:ufw|firewalld|iptables|iptables_state)$/, 'firewall'],
  [/^(?:mount|filesystem|parted|lvg|lvol|zfs|open_iscsi)$/, 'storage'],
  [/^(?:selinux|seboolean|sefcontext|pam_limits)$/, 'security'],
  [/^kernel_blacklist$/, 'modules'],
  [/^hostname$/, 'host name'],
];

/** For a module whose arguments are not read. */
export function footprintOfModule(module: string): Footprint {
  if (registered('addonCommands').some(({ queryModules }) => queryModules?.includes(module))) return { calls: ['query'] };
  const [, part] = PARTS.find(([pattern]) => pattern.test(module)) ?? [];
  return part ? changing(part) : UNKNOWN_FOOTPRINT;
}

/** Whether a module only works on files or calls a service, so that it stops nothing. */
export const stopsNothing = (module: string): boolean =>
  !/^(?:sysctl|modprobe)$/.test(module) && Object.keys(FOOTPRINT_MODULES).some((names) => names.split(' ').includes(module));
