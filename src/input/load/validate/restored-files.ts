/**
 * Follows the files of a restore of etcd. `snapshot restore` needs its snapshot, and refuses a data directory that has any entry
 * (etcd-io/etcd `etcdutl/snapshot/v3_snapshot.go`, Restore).
 */
import type { MemberChange } from '../../../model/effects.js';
import type { Finding } from '../../../model/finding.js';
import type { Footprint } from '../../../model/footprint.js';
import { etcdDataFolder } from '../../../model/inventory.js';
import { placeKey } from '../../../model/place.js';
import type { Pair } from '../../../model/plan.js';
import { baseName, folderOf } from '../../../source/paths.js';
import { hasUnknown } from '../../../source/shell.js';
import { offsetsOf } from '../../read/explain/problem.js';
import { mayCover } from '../../runbooks/footprints/datastore.js';
import { absolutePath, ANYWHERE, asPattern, splitHost } from '../../runbooks/footprints/paths.js';
import { resolveHost } from '../../runbooks/hosts.js';
import { invalidCommand } from '../../runbooks/problems.js';
import { UNKNOWN_OUTPUT } from '../../runbooks/shell/state.js';
import type { FileUse } from './file-uses.js';

type Restore = Extract<MemberChange, { kind: 'restore' }>;

interface Runbook extends Pair {
  /** Its text, if it is a document for people. */
  readonly prose: string | undefined;
}

interface HostPath {
  readonly host: string;
  /** It may have unknown values. */
  readonly path: string;
  readonly pattern: string;
}

/** What a command does to files. */
interface FileChanges extends Record<'reads' | 'writes' | 'deletes', readonly HostPath[]> {
  readonly use: FileUse;
}

/** Only the most recent commands are followed, so that the work stays linear. */
const MAX_FOLLOWED = 500;

/** A find(1) whose only tests are the depth and the name, which its footprint shows. */
const FINDS_ALL = /^find(?: [^-\s]\S*)+(?: -(?:mindepth 1|maxdepth 1|type f|name \S+))* -(?:delete|exec rm )/;

function pathOf(written: string, use: FileUse, { inventory }: Pair): HostPath {
  const { host: named, path: own } = splitHost(written);
  const host = named ?? use.host;
  const path = absolutePath(own, named === undefined ? use.directory : undefined);
  return { host: resolveHost(inventory, host) ?? host, path, pattern: asPattern(path).replace(/(?<=.)\/$/, '') };
}

function footprintOf({ call, footprint, words = [] }: FileUse, { inventory }: Pair): Footprint {
  // https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/
  if (call?.effect.kind === 'reset-node') return { deletes: [`${etcdDataFolder(inventory)}/*`] };
  if (call?.program === 'mkdir') return { writes: words.slice(1).filter((word) => word.includes('/')) };
  return (call?.footprint ?? footprint).keepsContent ? {} : footprint;
}

function changesOf(use: FileUse, pair: Pair): FileChanges {
  const { reads = [], writes = [], deletes = [] } = footprintOf(use, pair);
  const locate = (paths: readonly string[]): HostPath[] => paths.map((path) => pathOf(path, use, pair));
  // shred and truncate write what they destroy, while rsync deletes only what its source lacks.
  const created = writes.filter((path) => !deletes.includes(path) || use.call?.program === 'rsync');
  const saved = [...(use.call?.footprint?.saves ?? []), ...(use.replaced ?? [])];
  return { use, reads: locate(reads), writes: locate([...created, ...saved]), deletes: locate(deletes) };
}

/** An unknown command or a mount may add or remove any file of its host. */
function mayChangeAnyFile({ use }: FileChanges, file: HostPath, { inventory }: Pair): boolean {
  const { call, footprint, host, callsFunction, texts } = use;
  if (texts) return texts().some((text) => /^dest\b/.test(text) && text.includes(folderOf(file.path)));
  if (callsFunction) return false;
  const { isUnknown, changes = [] } = call?.footprint ?? footprint;
  const isUnread = isUnknown === true && (!call || (call.effect.kind === 'unknown' && !call.memberChange && !call.description));
  const mayReach = host === '' || (resolveHost(inventory, host) ?? host) === file.host;
  return mayReach && (isUnread || changes.some(({ part }) => part === 'storage' || part === 'anything'));
}

/** Requests to bring a file and to remove one. Words in another script than the Latin one may mean anything. */
const BRINGS = /\b(?:copy|upload|download|transfer|fetch|put|place)\b|(?!\p{Script=Latin})\p{Letter}/iu;
const REMOVES = /\b(?:move|delete|remove|clear|empty|wipe)\b|(?!\p{Script=Latin})\p{Letter}/iu;

/** Whether the text of a document asks for something between two commands. */
const asksBetween = (request: RegExp, first: FileUse, last: FileUse, { prose = '' }: Runbook): boolean =>
  request.test(prose.slice(offsetsOf(first.place)?.end, offsetsOf(last.place)?.start));

const mayShareHost = (a: HostPath, b: HostPath): boolean => a.host === b.host || hasUnknown(a.host + b.host);

/** Whether a path may be a file, or a folder above it. */
function mayInclude(outer: HostPath, file: HostPath): boolean {
  const isAnywhere = outer.pattern.startsWith(ANYWHERE) || file.pattern.startsWith(ANYWHERE);
  const matches = mayCover(outer.pattern, file.pattern) || (hasUnknown(file.path) && mayCover(file.pattern, outer.pattern));
  // The working directory may be any folder.
  const isRelative = !outer.pattern.startsWith('/') || !file.pattern.startsWith('/');
  const name = baseName(outer.pattern).replace(/^[.~]?$/, '*');
  const mayBeNamed = isRelative && file.pattern.split('/').some((part) => mayCover(name, part));
  return mayShareHost(outer, file) && (isAnywhere || matches || mayBeNamed);
}

function certainlyDeletes({ use, deletes }: FileChanges, file: HostPath): boolean {
  const { call, words = [] } = use;
  if (call?.program === 'rmdir' || (call?.program === 'find' && !FINDS_ALL.test(words.join(' ')))) return false;
  // Two outputs look alike without being equal, unless a variable holds them.
  const covers = ({ path, pattern }: HostPath): boolean =>
    hasUnknown(path)
      ? !path.includes(UNKNOWN_OUTPUT) && `${file.path}/`.startsWith(path.replace(/\/?\*?$/, '/'))
      : mayCover(pattern, file.pattern) && !file.pattern.startsWith(ANYWHERE);
  return deletes.some((deleted) => deleted.host === file.host && covers(deleted));
}

/** The command that has removed the snapshot, unless a later one may have brought it back. */
function removalOf(snapshot: HostPath, earlier: readonly FileChanges[], pair: Pair): FileUse | undefined {
  const mayCreate = (one: FileChanges): boolean =>
    mayChangeAnyFile(one, snapshot, pair) || (one.use.call?.program !== 'mkdir' && one.writes.some((path) => mayInclude(path, snapshot)));
  const last = earlier.findLast((one) => mayCreate(one) || certainlyDeletes(one, snapshot));
  return last && !mayCreate(last) ? last.use : undefined;
}

const liesIn = (file: HostPath, folder: HostPath): boolean =>
  file.host === folder.host &&
  file.path.replace(/\/+$/, '').startsWith(folder.path.replace(/\/?$/, '/')) &&
  !folder.path.includes(UNKNOWN_OUTPUT);

/** An entry of a folder that an earlier command has shown or created, and that no command may have removed since. */
function entryLeftIn(folder: HostPath, earlier: readonly FileChanges[], restore: FileUse, pair: Runbook): HostPath | undefined {
  let entries: HostPath[] = [];
  for (const one of earlier) {
    const { use, reads, writes, deletes } = one;
    const parents = deletes.map(({ host, path, pattern }) => ({
      host,
      path: folderOf(path.replace(/\/$/, '')),
      pattern: folderOf(pattern),
    }));
    const shown = (paths: readonly HostPath[]): HostPath[] => paths.filter((file) => liesIn(file, folder) && !/[*?]|\/\.$/.test(file.path));
    const isKept = (file: HostPath): boolean => !deletes.some((deleted) => mayInclude(deleted, file));
    entries = [...[...entries, ...shown([...reads, ...parents])].filter(isKept), ...shown(writes)];
    if (entries.length > 0 && (mayChangeAnyFile(one, folder, pair) || asksBetween(REMOVES, use, restore, pair))) entries = [];
  }
  return entries[0];
}

function problemOf(use: FileUse, { file, dataFolder }: Restore, earlier: readonly FileChanges[], pair: Runbook): Finding | undefined {
  const mistake = (message: string, repair: string): Finding => invalidCommand(message, repair, use.place, 'error');
  const snapshot = pathOf(file, use, pair);
  const removal = removalOf(snapshot, earlier, pair);
  if (removal && !asksBetween(BRINGS, removal, use, pair))
    return removal.call?.program === 'mv'
      ? mistake(`this restores etcd from ${file}, which an earlier command has moved away`, 'restore the snapshot from its new path')
      : mistake(
          `this restores etcd from ${file}, which an earlier command has deleted`,
          'keep the snapshot outside the data directory, and delete it only after the restore',
        );
  if (dataFolder === undefined) return undefined;
  const folder = pathOf(dataFolder, use, pair);
  const entry = liesIn(snapshot, folder) ? snapshot : entryLeftIn(folder, earlier, use, pair);
  return (
    entry &&
    mistake(
      `this restores etcd into ${dataFolder}, which must be empty, but still contains ${entry.path}`,
      `move ${entry === snapshot ? 'the snapshot' : 'that entry'} out of the data directory first`,
    )
  );
}

export function restoredFileProblems(pair: Runbook, uses: readonly FileUse[]): Finding[] {
  const findings = new Map<string, Finding>();
  for (const [index, use] of uses.entries()) {
    const { memberChange, footprint } = use.call ?? {};
    if (memberChange?.kind !== 'restore' || footprint?.isInContainer || findings.has(placeKey(use.place))) continue;
    const earlier = uses.slice(Math.max(0, index - MAX_FOLLOWED), index).map((one) => changesOf(one, pair));
    const finding = problemOf(use, memberChange, earlier, pair);
    if (finding) findings.set(placeKey(use.place), { ...finding, plan: pair.plan.name, cluster: pair.inventory.name });
  }
  return [...findings.values()];
}
