/**
 * Programs that change files. The kubelet stops a static Pod when its manifest is removed, starts it when it is added, and restarts it
 * when it changes (https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/#dynamic-addition-and-removal-of-static-pods).
 */
import { nodeApiClients, setupTools } from '../../../../kubernetes/platforms/names.js';
import type { Effect } from '../../../../model/effects.js';
import { lazyRegex } from '../../../../model/regex.js';
import { baseName } from '../../../../source/paths.js';
import type { SimpleCommand } from '../../../../source/shell.js';
import { unknownValue } from '../../../../source/shell.js';
import { type Arguments, parseArguments } from '../flags.js';
import { IN_MANIFESTS, isNodePath, isSystemPath } from '../node-paths.js';
import { INERT, type Program, READ_ONLY, type Reading, RUNS_TEXT, tagged, UNKNOWN } from '../program.js';

const ALL_MANIFESTS = /^\/etc\/kubernetes\/manifests(?:\/(?:\*(?:\.ya?ml)?)?)?$/;
const MANIFEST = /^(kube-apiserver|kube-controller-manager|kube-scheduler|etcd)\.ya?ml$/;
const CA_FILE = /^\/etc\/kubernetes\/pki\/ca\.(?:crt|key|\*|\{.*\})$/;
/** The datastore of a k3s server (https://docs.k3s.io/datastore/backup-restore), or the data directory of etcd. */
const DATASTORE = /\/server\/db\b|^\/var\/lib\/etcd(?:\/|$)/;

/** Temporary files, logs, backups, home directories, package sources, and settings that are read at boot. */
const UNUSED_BY_CLUSTER =
  /^(?:\/(?:tmp|root|home|backups?|var\/(?:tmp|log|backups|cache))(?:\/|$)|~\/|\uFDD0HOME\uFDD1\/|\/etc\/(?:apt|yum\.repos\.d|modules-load\.d)\/|\/usr\/share\/keyrings\/)/;
const clientBinaryPattern = lazyRegex`/bin/(?:kubectl|${setupTools}|${nodeApiClients}|helm|etcdctl|etcdutl|crictl)$`;
const BACKUP_COPY = /\.(?:bak|backup|old|orig)\b[^/]*$/;

/** Whether nothing that is running reads a file. */
const isUnused = (path: string): boolean =>
  !path.includes('..') &&
  !isNodePath(path) &&
  [UNUSED_BY_CLUSTER, clientBinaryPattern(), BACKUP_COPY].some((pattern) => pattern.test(path));

/** Resolves a relative path if the working directory is known. */
export function absolutePath(path: string, directory: string | undefined): string {
  return directory === undefined || !/^[\w.*]/.test(path) ? path : `${directory.replace(/\/$/, '')}/${path.replace(/^\.(?:\/|$)/, '')}`;
}

const pathsOf = (operands: readonly string[], { environment }: SimpleCommand): string[] =>
  operands.map((path) => absolutePath(path, environment['PWD']));
const componentOf = (path: string): string | undefined => MANIFEST.exec(baseName(path))?.[1];

/** Adds what follows from a call writing and removing these files. */
export function changesFiles(reading: Reading, written: readonly string[], removed: readonly string[] = []): Reading {
  const paths = [...written, ...removed];
  const endangersNode = paths.some(isNodePath);
  const files = endangersNode ? 'files that the node depends on' : 'files';
  const description = `changes ${paths.some((path) => IN_MANIFESTS.test(path)) ? 'static Pod manifests' : files}`;
  const isInert = reading.effect.kind === 'unknown' && paths.length > 0 && paths.every(isUnused);
  return tagged(
    { ...reading, ...(isInert ? { effect: INERT.effect } : { description, endangersNode }) },
    {
      'restarts-static-pods': paths.some((path) => IN_MANIFESTS.test(path)),
      'replaces-ca': paths.some((path) => CA_FILE.test(path)),
      'disables-swap-at-boot': written.includes('/etc/fstab'),
      'requests-reboot': written.some((path) => baseName(path) === 'reboot-required'),
    },
  );
}

function onManifest(operation: 'stop' | 'start' | 'restart', paths: readonly string[]): Effect {
  const component = paths.length === 1 ? componentOf(paths[0]!) : undefined;
  return component === undefined ? UNKNOWN.effect : { kind: 'manifests', operation, component };
}

const quick = (effect: Effect, { unknown }: Arguments): Reading => ({
  effect,
  immediate: true,
  unknownFlags: effect.kind === 'unknown' ? [] : unknown,
});

function transfer(words: readonly string[], command: SimpleCommand): { args: Arguments; sources: string[]; target: string } {
  const args = parseArguments(words, 't|target-directory= f|force v|verbose i a|archive p r|R|recursive T m|mode= o|owner= g|group=');
  const sources = pathsOf([...args.operands, ...args.all('target-directory')], command);
  const target = sources.pop() ?? '';
  return { args, sources, target };
}

/** The files that a copy creates. A target that ends in a slash or holds files of the node is a folder. */
function targetsOf(sources: readonly string[], target: string): string[] {
  const isFolder = /\/$|\/s?bin$|^\/(?:etc|opt|var|var\/lib|etc\/kubernetes|etc\/systemd\/system)$/.test(target);
  return isFolder && sources.length > 0 ? sources.map((source) => `${target.replace(/\/$/, '')}/${baseName(source)}`) : [target];
}

function moveEffect(sources: readonly string[], target: string): Effect {
  const [source = ''] = sources;
  const leaves = IN_MANIFESTS.test(source);
  // The kubelet also reads a manifest that was only renamed.
  if (sources.length !== 1 || leaves === IN_MANIFESTS.test(target)) return UNKNOWN.effect;
  if (leaves) return ALL_MANIFESTS.test(source) ? { kind: 'manifests', operation: 'stop' } : onManifest('stop', sources);
  if (!ALL_MANIFESTS.test(target)) return onManifest('start', [target]);
  return /\w\.ya?ml$/.test(source) ? onManifest('start', sources) : { kind: 'manifests', operation: 'start' };
}

export const move: Program = (words, command) => {
  const { args, sources, target } = transfer(words, command);
  return changesFiles(quick(moveEffect(sources, target), args), targetsOf(sources, target), sources);
};

export const copy: Program = (words, command) => {
  const { args, sources, target } = transfer(words, command);
  const effect = IN_MANIFESTS.test(target) ? onManifest('restart', ALL_MANIFESTS.test(target) ? sources : [target]) : UNKNOWN.effect;
  return tagged(changesFiles(quick(effect, args), targetsOf(sources, target)), {
    'backs-up-etcd': sources.some((path) => DATASTORE.test(path)),
  });
};

/** The target may be on another host, as in `scp config.yaml cp-1:/var/lib/kubelet/`. */
export const rsync: Program = (words, command) => {
  const { operands, has } = parseArguments(words, 'e|rsh= i= o= P= F= J= exclude= include= dry-run *');
  const [, host, path = ''] = /^(?:(?:[^/:@]+@)?([^/:]+):)?(.*)$/s.exec(operands.at(-1) ?? '')!;
  const { tags = [], endangersNode, description } = copy([...operands.slice(0, -1), path], command);
  const remote = host !== undefined && { targetHost: host };
  return {
    ...UNKNOWN,
    tags: host === undefined ? tags : (copy(words, command).tags ?? []),
    ...(endangersNode && !has('dry-run') && { endangersNode, description: description!, ...remote }),
    ...(operands.some((word) => word.includes(':') && word.split(/[:/]/)[0]!.includes(unknownValue('NODE'))) && { copiesWithNode: true }),
  };
};

export const tar: Program = (words, command) => {
  const creates = words.some((word, index) => word === '--create' || (index === 0 ? /^-?[a-zA-Z]*c/ : /^-[a-zA-Z]*c/).test(word));
  return tagged(UNKNOWN, { 'backs-up-etcd': creates && pathsOf(words, command).some((path) => DATASTORE.test(path)) });
};

export const remove: Program = (words, command) => {
  const args = parseArguments(words, 'f|force r|R|recursive v|verbose i');
  const paths = pathsOf(args.operands, command);
  return changesFiles(paths.every((path) => IN_MANIFESTS.test(path)) ? quick(onManifest('stop', paths), args) : UNKNOWN, [], paths);
};

function edit(paths: readonly string[], args: Arguments): Reading {
  const manifests = paths.filter((path) => IN_MANIFESTS.test(path));
  return changesFiles(quick(onManifest('restart', manifests), args), paths);
}

export const editor: Program = (words, command) => {
  const args = parseArguments(words, '');
  return { ...edit(pathsOf(args.operands, command), args), immediate: false };
};

/** The command `e` of GNU sed, and the flag of the same name. */
const RUNS_COMMAND = /^s([^\w\s]).*\1.*\1g?e$|^\d*e /;

/** sed(1) of GNU sed 4.9 */
const SED_FLAGS = `i|in-place e|expression= f|file= E|r|regexp-extended n|quiet|silent l|line-length= s|separate u|unbuffered z|null-data
  follow-symlinks posix debug sandbox`;

export const sed: Program = (words, command) => {
  const withoutSuffix = words.map((word) => word.replace(/^(-[Ernsuz]*i).+/, '$1'));
  const args = parseArguments(withoutSuffix, SED_FLAGS);
  const files = args.operands.slice(args.has('expression', 'file') ? 0 : 1);
  if (words.some((word) => RUNS_COMMAND.test(word.slice(-500)))) return RUNS_TEXT;
  // A script in a file may write files or run commands, and an unknown flag may be followed by -i in the same word.
  if (!args.has('in-place')) return args.has('file') || args.unknown.length > 0 ? UNKNOWN : READ_ONLY;
  const reading = edit(pathsOf(files, command), args);
  // Kubernetes asks for this edit
  // (https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/#swap-configuration).
  return files.join() === '/etc/fstab' && words.some((word) => word.includes('swap'))
    ? { ...reading, endangersNode: false, description: 'changes files' }
    : reading;
};

/** A program in a file is unknown. One that is given may run commands, or print to a file. */
export const awk: Program = (words, command) => {
  const { has, all, operands } = parseArguments(words, 'F= v= f|E|exec|file= e|source= i|include= *');
  if (has('include')) return changesFiles(UNKNOWN, pathsOf(operands.slice(1), command));
  const text = has('source') ? all('source').join('\n') : (operands[0] ?? '');
  const code = text.replaceAll(/"(?:\\.|[^"\\])*"/g, '""');
  if (/\bsystem *\(/.test(code) || /\| *"(?:sudo )?(?:\S*\/)?(?:ba)?sh"/.test(text)) return RUNS_TEXT;
  return has('file') || /(?<!\|)\|&? *(?:""|getline)|\bprintf?\b[^;{}()]*(?:>|(?<!\|)\|(?!\|))/.test(code) ? UNKNOWN : READ_ONLY;
};

/** The kubelet does not restart a static Pod whose manifest has only a new timestamp. */
export const touch: Program = (words) =>
  tagged(words.length > 0 && words.every(isUnused) ? INERT : { ...UNKNOWN, immediate: true }, {
    'requests-reboot': words.some((path) => baseName(path) === 'reboot-required'),
  });

export const tee: Program = (words, command) => {
  const paths = pathsOf(words, command);
  if (paths.includes('/proc/sysrq-trigger')) return { ...UNKNOWN, looksDisruptive: true };
  return paths.some(isSystemPath)
    ? changesFiles(
        UNKNOWN,
        paths.filter((path) => !path.startsWith('-')),
      )
    : { effect: { kind: 'log' }, immediate: true };
};

/** chmod and chown, whose first operand is a mode or an owner. */
export const changeAccess: Program = (words, command) => {
  const [access = '', ...files] = words.filter((word) => !/^-(?:[Rvf]+$|-)/.test(word));
  const isInert = /^[augo]*\+[rx]+$|^0?755$/.test(access) || (files.length > 0 && pathsOf(files, command).every(isUnused));
  // The components run as root, which may read any file, but executes only those with an execute bit.
  const disablesBinary =
    /^[augo]*-\w*x|^0?[0246]{3}$/.test(access) && pathsOf(files, command).some((path) => path.includes('bin/') && isNodePath(path));
  // etcd may have a user of its own.
  const locksOut = /^0?0\d\d$/.test(access) && pathsOf(files, command).some(isNodePath);
  return isInert ? INERT : { ...UNKNOWN, immediate: true, description: 'changes files', endangersNode: disablesBinary || locksOut };
};
