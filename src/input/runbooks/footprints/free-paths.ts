/** The allow list of paths: the places that no part of a cluster reads, unless its input says so. It follows hier(7), and is our own choice. */
import { nodeApiClients, setupTools } from '../../../kubernetes/platforms/names.js';
import { lazyRegex } from '../../../model/regex.js';
import { matchesGlob } from '../../../source/glob.js';
import { baseName } from '../../../source/paths.js';
import { ANYWHERE, asPattern } from './paths.js';

const SCRATCH = /^\/(?:tmp|dev\/shm|(?:var\/)?run\/lock|var\/(?:tmp|lock|log|cache|crash|lib\/(?:systemd\/coredump|apt\/lists)))(?:\/|$)/;
/** Every program relies on these folders themselves, and on their modes. */
const SHARED_FOLDER = /^\/(?:tmp|dev\/shm|(?:var\/)?run\/lock|var\/(?:tmp|lock|log|cache))\/?$/;
/** The processes of a pod keep their shared memory here (shm_overview(7)). */
const SHARED_MEMORY = '/dev/shm/';
const HOME = /^(?:~[\w-]*|\/root|\/home\/[^/]+)(?:\/(.*))?$/s;
/** The sources, pins, keys and logins of apt-get(8), apt-key(8) and apt_auth.conf(5). The files of apt.conf(5) can schedule work. */
const APT_SOURCES = /^\/etc\/apt\/(?:(?:sources\.list|preferences|trusted\.gpg|auth\.conf)(?:\.d|~)?|keyrings)(?:\/|$)/;
/** Other package sources, and messages for people who log in (pam_motd(8)). */
const SETTINGS = /^\/(?:etc\/(?:yum\.repos\.d|zypp\/repos\.d)|usr\/share\/keyrings)(?:\/|$)|^\/etc\/(?:motd(?:\.d\/.+)?|issue)$/;
const clientPattern = lazyRegex`/bin/(?:kubectl|${setupTools}|${nodeApiClients}|helm|etcdctl|etcdutl|crictl)$`;

/** A copy beside its original, as in `config.yaml.bak` or `config.yaml.20270104`. */
const BACKUP_COPY =
  /\.(?:bak|backup|old|orig)(?:[._-]?[\d*][\d*._:T-]*)?(?:\/|$)|\.(?:conf|cfg|ya?ml|toml|json|crt|key)[._-][\d*][\d*._:T-]*$/;
/** A suffix must have a number or an unknown part, because `backup-agent` and `backup_label` are no copies. */
const BACKUP_FOLDER = /\/(?:[\w.-]+[_-])?(?:backups?|bak)(?:[_-](?=[^/]*[\d*])[\w*.:-]+)?(?:\/|$)/;
/** Folders in which every file may be loaded or served, whatever its name. Debian's nginx.conf includes `sites-enabled/*`. */
const LOADS_ALL = /^\/(?:dev|proc|sys|run|var\/lib\/kubelet\/p\w+)\/|\/(?:manifests|member\/snap|sites-enabled)\//;
const LOADS_BY_SUFFIX = /\.d\/|\/systemd\/|\/s?bin\/|\/cron/;
/** Where the installer keeps its backups, a snapshot beside the data of etcd, and the logs of containers. */
const LEFTOVER = /^\/etc\/kubernetes\/tmp(?:\/|$)|^\/var\/lib\/etcd\/[^/]+\.db$|^\/var\/lib\/docker\/containers\/.*\.log$/;

const SYSTEM_FOLDER = /^\/(?:etc|usr|s?bin|lib\w*|boot|dev|proc|sys|run|var\/(?:lib|run|spool|snap))(?:\/|$)/;
const ARCHIVE = /\.(?:tar|tgz|gz|bz2|xz|zst|zip|dump|snap|snapshot)$|(?:etcd|snap|backup)[^/]*\.db$/;
const OUTPUT = /\.(?:gpg|age|enc|sql|sha256|log|txt)$/;
const SEAL = /\.(?:gpg|age|enc|sha256)$/;

/** An archive or a dump, or its encrypted form or checksum. */
function isExport(path: string): boolean {
  const plain = path.replace(SEAL, '');
  return ARCHIVE.test(plain) || plain.endsWith('.sql');
}

/** `create` writes a file with a dated name, and `attributes` changes its mode, owner or time. */
export type Access = 'create' | 'write' | 'attributes' | 'delete';

/** `workstation` is the machine that runs the plan. */
export type Machine = 'node' | 'workstation' | 'container';

function isBackup(path: string): boolean {
  if (LOADS_ALL.test(path)) return false;
  return BACKUP_COPY.test(path) || (BACKUP_FOLDER.test(path) && !LOADS_BY_SUFFIX.test(path));
}

/** An archive or a dump, a copy beside its original, or a file in a folder for backups that is no log or checksum. */
export const isNamedLikeBackup = (path: string): boolean =>
  (isExport(path) || isBackup(path.replace(/^(?!\/)/, '/'))) && !/\.(?:log|txt|out|sha256)$/.test(path);

const isOutsideSystem = (path: string): boolean => !SYSTEM_FOLDER.test(path) && !path.includes('**');

/** Programs keep their data and settings in files that are named like output, so only an archive may replace a file. */
function isNewFile(path: string, access: Access): boolean {
  if (access === 'delete' || LOADS_ALL.test(path) || LOADS_BY_SUFFIX.test(path)) return false;
  if (path.startsWith('/etc/')) return ARCHIVE.test(path);
  return isOutsideSystem(path) && (isExport(path) || (access === 'create' && OUTPUT.test(path)));
}

const mayBeAuthorizedKeys = (glob: string): boolean => glob.startsWith('authorized_keys') || matchesGlob('authorized_keys', glob, 'gobwas');

/** Leaves out what ssh needs to let the operator in. */
function isFreeInHome(path: string, access: Access): boolean {
  const match = HOME.exec(path);
  if (!match) return false;
  const [entry = '', name = '*'] = (match[1] ?? '').split('/');
  const isWritten = access === 'write' || access === 'create';
  if (entry === '') return isWritten;
  if (entry === '**') return isWritten || !mayBeAuthorizedKeys(name);
  const mayBeSsh = entry.startsWith('.') && matchesGlob('.ssh', entry, 'gobwas');
  if (!mayBeSsh) return true;
  return access === 'delete' ? name.startsWith('known_hosts') : !mayBeAuthorizedKeys(name);
}

/** A path that starts with an unknown value may be anywhere, so only its name can show what it is. */
const isInWorkingDirectory = (path: string): boolean =>
  path.startsWith(ANYWHERE) ? ARCHIVE.test(path) || OUTPUT.test(path) : !path.startsWith('/');

export const isSharedFolder = (path: string): boolean => SHARED_FOLDER.test(path);

/** `path` is normalized, and has `*` for each unknown part. Only on a node is a relative path below `~`. */
export function isFreePath(path: string, access: Access, machine: Machine): boolean {
  // A copy into such a folder writes below it.
  if (isSharedFolder(path)) return access === 'write';
  if (machine === 'container' && path.startsWith(SHARED_MEMORY)) return false;
  if (SCRATCH.test(path) || isBackup(path) || LEFTOVER.test(path) || isNewFile(path, access)) return true;
  if (machine === 'container') return false;
  if (access === 'delete' && HOME.test(path)) return isFreeInHome(path, access);
  const isOutput = access !== 'delete' && isOutsideSystem(path);
  if (machine === 'workstation' && (isOutput || isInWorkingDirectory(path))) return true;
  return isFreeInHome(path, access) || APT_SOURCES.test(path) || SETTINGS.test(path) || clientPattern().test(path);
}

const EXPORT = /\.(?:ya?ml|jsonl?|[ct]sv|html|md|out|err|diff)$/;
/** The files of those types that kubectl, a node or an installer reads. */
const CONFIGURATION = /^(?:[\w-]*config[\w-]*(?<!maps?)|kube[\w-]*|etcd|daemon|registries|values|kustomization|\d\d-[\w-]+)\.\w+$/;

/** Whether a file in an unknown folder may be one that something reads. A name that is partly unknown is taken for that of a new file. */
export function mayBeConfiguration(path: string): boolean {
  const name = baseName(path);
  if (!path.startsWith(ANYWHERE) || name.includes('*') || isBackup(path) || ARCHIVE.test(path) || OUTPUT.test(path)) return false;
  return !EXPORT.test(name) || CONFIGURATION.test(name);
}

/** A cluster or an application may have `logs` or `reports` in its name, so these must end the name of a folder. */
const STORE_OF_COPIES = /(?<![a-z])(?:(?:backups?|bak|archives?|snapshots?|dumps?)(?![a-z])|(?:logs|reports)(?:\/|$))/i;
/** A date or a Unix time, or the output of a command such as `date`. */
const DATED = /(?<!\d)(?:20\d\d-?[01]\d-?[0-3]\d|1\d{9}(?!\d))|\uFDD0output\uFDD1/;
const GLOB = /[*?[]/;

/** A pattern matches only files that exist, so writing to one destroys them as a deletion does. */
export function accessOfWriting(written: string): Access {
  if (GLOB.test(written.replaceAll('**', ''))) return 'delete';
  return DATED.test(baseName(written)) ? 'create' : 'write';
}

/** Whether an object of a remote store is a backup, or new. Any other may be one that the cluster reads, such as the state of an installer. */
export function isStoredCopy(object: string): boolean {
  const path = asPattern(object.replace(':', '/'));
  const key = object.replace(/^\w+:\/\/[^/]*/, '');
  return STORE_OF_COPIES.test(path) || DATED.test(key) || isExport(path) || path.endsWith('.log') || BACKUP_COPY.test(path);
}
