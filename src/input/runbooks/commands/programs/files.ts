/**
 * Programs that copy, move and remove files, with the options of GNU coreutils 9.1. The kubelet stops a static Pod when its manifest is
 * removed, starts it when it is added, and restarts it when it changes
 * (https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/#dynamic-addition-and-removal-of-static-pods).
 */
import type { Effect } from '../../../../model/effects.js';
import type { Footprint } from '../../../../model/footprint.js';
import { baseName } from '../../../../source/paths.js';
import { hasUnknown, type SimpleCommand } from '../../../../source/shell.js';
import { IN_MANIFESTS, isSystemPath } from '../../footprints/node-paths.js';
import { absolutePath } from '../../footprints/paths.js';
import { type Arguments, parseArguments } from '../flags.js';
import { type Program, type Reading, tagged, touching, UNKNOWN } from '../program.js';
import { writingText } from './kernel.js';

/** kubeadm names each manifest after its component, with the suffix `.yaml` (`GetStaticPodFilepath` of its constants). */
const ALL_MANIFESTS = /^\/etc\/kubernetes\/manifests(?:\/(?:\*(?:\.yaml)?)?)?$/;
const MANIFEST = /^(kube-apiserver|kube-controller-manager|kube-scheduler|etcd)\.ya?ml$/;
/** The datastore of a k3s server (https://docs.k3s.io/datastore/backup-restore), or the data directory of etcd. */
export const DATASTORE = /\/server\/db\b|^\/var\/lib\/etcd(?:\/|$)/;
const STREAM = /^(?:-|\/dev\/(?:null|zero|u?random|tty|std(?:in|out|err)|fd\/\d+))$/;

export const isFile = (path: string): boolean => !STREAM.test(path);

export const pathsOf = (operands: readonly string[], { environment }: SimpleCommand): string[] =>
  operands.map((path) => absolutePath(path, environment['PWD']));

function onManifest(operation: 'stop' | 'start' | 'restart', paths: readonly string[]): Effect {
  const component = paths.length === 1 ? MANIFEST.exec(baseName(paths[0]!))?.[1] : undefined;
  return component === undefined ? UNKNOWN.effect : { kind: 'manifests', operation, component };
}

/** With these options, a call may leave a manifest as it is, or put a link in its place. */
const UNSIMULATED = ['no-clobber', 'update', 'dereference', 'no-dereference'];

function quick(effect: Effect, footprint: Footprint, args: Arguments): Reading {
  const unread = [...args.unknown, ...UNSIMULATED.filter((name) => args.has(name)).map((name) => `--${name}`)];
  return { ...touching(footprint, args), effect, immediate: true, unknownFlags: effect.kind === 'unknown' ? [] : unread };
}

/** A call that changes these files in place. */
export function editing(paths: readonly string[], args: Arguments): Reading {
  const manifests = paths.filter((path) => IN_MANIFESTS.test(path));
  return quick(onManifest('restart', manifests), { writes: paths }, args);
}

const TRANSFER_FLAGS = `t|target-directory= f|force v|verbose i a|archive p preserve r|R|recursive T m|mode= o|owner= g|group= D d|directory
  n|no-clobber u|update L|dereference P|no-dereference x|one-file-system sparse= reflink b|backup S|suffix=`;

function transfer(words: readonly string[], command: SimpleCommand): { args: Arguments; sources: string[]; target: string } {
  const args = parseArguments(words, TRANSFER_FLAGS);
  const sources = pathsOf([...args.operands, ...args.all('target-directory')], command);
  const target = sources.pop() ?? '';
  return { args, sources, target };
}

const FOLDER = /(?:^|\/)\.{0,2}$|\/s?bin$|^~$|^\/(?:tmp|root|etc|opt|var|var\/(?:tmp|lib)|etc\/kubernetes|etc\/systemd\/system)$/;

/** The files that a copy creates. A target that is not known to be a folder stands for everything below it. */
export function targetsOf(sources: readonly string[], target: string): string[] {
  if (!FOLDER.test(target) || sources.length === 0) return [target];
  return sources.map((source) => `${(target || '.').replace(/\/$/, '')}/${baseName(source).replace(/^\.?$/, '**')}`);
}

function createdBy(args: Arguments, sources: readonly string[], target: string): string[] {
  const names = sources.map((source) => source.replace(/(?<=.)\/$/, ''));
  // A target that does not exist becomes the copy of a single folder.
  const mayBeFolder =
    sources.length === 1 && (sources[0]!.endsWith('/') || (args.has('archive', 'recursive') && !baseName(names[0]!).includes('.')));
  const mayBeNew = mayBeFolder && !args.has('target-directory') && !names[0]!.endsWith('.');
  const created = args.has('T') ? [target] : targetsOf(names, mayBeNew ? target.replace(/(?<=[^/])\/$/, '') : target);
  const backups = args.has('backup', 'suffix') ? created.map((path) => path + (args.value('suffix') ?? '~')) : [];
  return [...created, ...backups];
}

function moveEffect(sources: readonly string[], target: string): Effect {
  const [source = ''] = sources;
  const leaves = IN_MANIFESTS.test(source);
  // The kubelet also reads a manifest that was only renamed.
  if (sources.length !== 1 || leaves === IN_MANIFESTS.test(target)) return UNKNOWN.effect;
  if (leaves) return ALL_MANIFESTS.test(source) ? { kind: 'manifests', operation: 'stop' } : onManifest('stop', sources);
  if (!ALL_MANIFESTS.test(target)) return onManifest('start', [target]);
  // What a pattern or a folder brings back depends on what was moved away.
  return /^[\w.-]+\.ya?ml$/.test(baseName(source)) ? onManifest('start', sources) : { kind: 'manifests', operation: 'start' };
}

export const move: Program = (words, command) => {
  const { args, sources, target } = transfer(words, command);
  return quick(moveEffect(sources, target), { reads: sources, writes: createdBy(args, sources, target), deletes: sources }, args);
};

export const copy: Program = (words, command) => {
  const { args, sources, target } = transfer(words, command);
  // `install -d` only creates folders.
  if (args.has('directory') && command.words[0]!.endsWith('install')) return onMetadata([...sources, target], args);
  const effect = IN_MANIFESTS.test(target) ? onManifest('restart', ALL_MANIFESTS.test(target) ? sources : [target]) : UNKNOWN.effect;
  const reading = quick(effect, { reads: sources.filter(isFile), writes: createdBy(args, sources, target) }, args);
  return tagged(reading, { 'backs-up-etcd': sources.some((path) => DATASTORE.test(path)) });
};

export const remove: Program = (words, command) => {
  const args = parseArguments(words, 'f|force r|R|recursive v|verbose i I d|dir one-file-system preserve-root');
  const deletes = pathsOf(args.operands, command);
  if (!deletes.every((path) => IN_MANIFESTS.test(path))) return touching({ deletes }, args);
  return quick(onManifest('stop', deletes), { deletes }, args);
};

/** Later calls can write to the original through its link, so both count. */
export const link: Program = (words) => {
  const args = parseArguments(words, 's|symbolic f|force n|no-dereference v|verbose r|relative T');
  const [original = '', name = '.', ...others] = args.operands;
  if (others.length > 0) return UNKNOWN;
  const isBeside = args.has('symbolic') && !hasUnknown(original) && !original.includes('/');
  return {
    ...touching({ writes: [...createdBy(args, [original], name), ...(isBeside ? [] : [original])].filter(isFile) }, args),
    immediate: true,
  };
};

const onMetadata = (writes: readonly string[], args: Arguments): Reading => quick(UNKNOWN.effect, { writes, keepsContent: true }, args);

/** The kubelet does not restart a static Pod whose manifest has only a new timestamp. */
export const touch: Program = (words) => {
  const args = parseArguments(words, 'a m c|no-create d|date= r|reference= t=');
  return tagged(onMetadata(args.operands, args), { 'requests-reboot': words.some((path) => baseName(path) === 'reboot-required') });
};

const GRANTS_ACCESS = /^[augo]*\+[rx]+$|^0?755$/;
/** A private key must stay unreadable for other users. */
const PRIVATE_KEY = /[._]key$/;

/** chmod and chown, whose first operand is a mode or an owner. */
export const changeAccess: Program = (words, command) => {
  const args = parseArguments(
    words.map((word) => word.replace(/^-[rwx]+$/, 'a$&')),
    'R|recursive v|verbose f|silent c|changes h',
  );
  const [access = '', ...operands] = args.operands;
  const files = pathsOf(operands, command);
  if (GRANTS_ACCESS.test(access) && !files.some((path) => PRIVATE_KEY.test(path))) {
    const writes = args.has('recursive') ? files.map((path) => `${path}/**`) : files;
    return quick(UNKNOWN.effect, { writes: [...new Set([...files, ...writes])], keepsContent: true, keepsAccess: true }, args);
  }
  // The components run as root, which may read any file, but executes only those with an execute bit. etcd may have a user of its own.
  const disablesBinary = /^[augo]*-\w*x|^0?[0246]{3}$/.test(access) && files.some((path) => path.includes('bin/'));
  const locksOut = /^0?0\d\d$/.test(access);
  return disablesBinary || locksOut ? quick(UNKNOWN.effect, { writes: files }, args) : onMetadata(files, args);
};

/** Output that goes to files, through tee or a redirection. `text` is that output, if it is known. */
export function output(paths: readonly string[], text: string | undefined, isAppended: boolean): Reading {
  const footprint = writingText(paths.filter(isFile), text, isAppended);
  if (!paths.some(isSystemPath)) return { effect: { kind: 'log' }, footprint, immediate: true };
  return touching(footprint);
}

export const tee: Program = (words, command) => {
  const { operands, has } = parseArguments(words, 'a|append *');
  return output(pathsOf(operands, command), command.input, has('append'));
};

/** dd has operands of the form `NAME=VALUE`, of which only `of` names a file to write. */
export const dd: Program = (words) => {
  if (!words.every((word) => /^\w+=/.test(word))) return UNKNOWN;
  return touching({ writes: words.flatMap((word) => /^of=(.*)/.exec(word)?.[1] ?? []).filter(isFile) });
};
