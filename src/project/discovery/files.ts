import { closeSync, type Dirent, fstatSync, openSync, readdirSync, readFileSync, readSync, realpathSync, statSync } from 'node:fs';
import { isAbsolute, join, normalize, resolve, sep, relative } from 'node:path';
import { unlessThrows } from '../../model/values.js';
import { isDocument } from '../../source/file-names.js';
import { bundleOf } from './bundles.js';
import { fileView } from './file-view.js';
import { LOG_START } from '../../source/dump-logs.js';
import { CommandError } from '../../model/command-error.js';
import { type Ignores, ignoresOf, inFolder, isIgnored } from './git-ignore.js';
import { firstUndecodable } from '../../input/read/undecodable.js';
import { lineSource } from '../../source/line-source.js';
import { withLineFeeds } from '../../source/lines.js';
import { locationOf } from '../../source/location.js';
import { decodeText, type Encoding, encodingOf, isDecodable, undecodableMessage } from '../system/encoding/text.js';
import { describeSystemError } from '../system/error-message.js';

/** A file to read. `asked`: an argument or a plan names it directly, so it must be of a supported format. */
export interface Candidate {
  readonly file: string;
  readonly asked: boolean;
}

/** A path that could not be read, and why. */
export interface Unreadable {
  readonly file: string;
  readonly why: string;
  /** For undecodable bytes outside comments: the decoded text, the offset of the first of them, and `why` without that position. */
  readonly undecodable?: { readonly text: string; readonly at: number; readonly message: string };
}

/** The name of standard input in findings. */
export const STDIN = '<stdin>';

/** A folder with more than this is probably a whole disk, and is rejected instead of being read for minutes. */
const MAX_DOCUMENTS = 10_000;
const MAX_ENTRIES = 1_000_000;

/** A JavaScript string holds no more than 2^29 - 24 units. */
export const MAX_TEXT_BYTES = 512 * 1024 * 1024 - 24;
/** The project's own limit for JSON dumps, which are streamed: twice a dump of 150,000 pods of realistic size. */
export const MAX_DUMP_BYTES = 4 * 1024 ** 3;

/** Load balancer configuration and saved command output. */
const MAYBE_DUMP = /\.(conf|cfg|txt|scf|tmsh)$/i;
const CONFIG = /^premortem(?:\.ya?ml|-baseline\.json)$/;

/** Ends `walk` when a folder exceeds the limits. */
class FolderTooLarge extends Error {}

/** The files found below a path. */
export interface WalkResult {
  readonly candidates: Candidate[];
  readonly unreadable: readonly Unreadable[];
  /** Possible inputs and folders that match a gitignore pattern. Git may still track some of them. */
  readonly ignored: readonly string[];
  readonly folder: boolean;
  /** The configuration files in it. */
  readonly configs?: readonly string[];
  /** The files in it that are no inputs, and that have the name of a script, a page or a table. */
  readonly scripts?: readonly string[];
  /** It has a hidden file or folder other than those of git. */
  readonly hasHidden?: boolean;
}

export const isSkippedName = (name: string): boolean => name.startsWith('.') || name === 'node_modules';

/** Whether a file below a folder, or a folder between them, has a name that starts with a dot. */
export const isHiddenIn = (folder: string, file: string): boolean => /(?:^|\/)\.(?!\.\/)/.test(normalizePath(relative(folder, file)));

/** Whether a file of this name may hold facts or plans. */
export const isInputName = (name: string): boolean => !CONFIG.test(name) && isInputOrConfigName(name);

/** A script may have no extension. */
export const hasRunbookName = (name: string): boolean =>
  /^[^.]+$|\.(?:(?:ba|z)?sh|fish|py|ps1|rb|pl|md|markdown|mdx|[ct]sv|just|mk|j2|jinja2?|erb|(?:tf|go)?tm?pl|ya?ml)$|plan[^/]*\.json$/i.test(
    name,
  );

/** Whether a file of this name may be a document or a configuration. */
export const isInputOrConfigName = (name: string): boolean => isDocument(name) || MAYBE_DUMP.test(name);

/**
 * The files below a path, in a fixed order: the path itself if it is a file, or else every possible input in the folder.
 * Dot folders, node_modules, configuration and gitignored files are skipped. Links are followed, but not in cycles.
 */
export function walk(path: string): WalkResult {
  const candidates: Candidate[] = [];
  const unreadable: Unreadable[] = [];
  const ignored: string[] = [];
  if (path === '-') return { candidates: [{ file: STDIN, asked: true }], unreadable, ignored, folder: false };
  const visited = new Set<string>();
  const configs: string[] = [];
  const scripts: string[] = [];
  let entries = 0;
  let hasHidden = false;

  const enter = (folder: string, ignores: Ignores): void => {
    try {
      const real = realpathSync.native(folder);
      if (visited.has(real)) return;
      visited.add(real);
      const all = readdirSync(folder, { withFileTypes: true });
      const own = all.some(({ name }) => name === '.gitignore') ? inFolder(ignores, resolve(folder)) : ignores;
      const prefix = folder === '.' || folder === './' ? '' : folder.replace(/\/?$/, '/');
      for (const entry of all.sort((a, b) => (a.name < b.name ? -1 : 1))) visit(prefix + entry.name, entry, own);
    } catch (error) {
      if (error instanceof FolderTooLarge) throw error;
      unreadable.push({ file: folder, why: describeSystemError(error) });
    }
  };
  const visit = (file: string, entry: Dirent, ignores: Ignores): void => {
    const { name } = entry;
    hasHidden ||= /^\.(?!git(?:ignore|attributes)?$)/.test(name);
    if (isSkippedName(name)) return;
    if (++entries > MAX_ENTRIES || candidates.length >= MAX_DOCUMENTS) throw new FolderTooLarge();
    const wanted = isInputName(name);
    let kind: Pick<Dirent, 'isDirectory' | 'isFile'> = entry;
    try {
      if (!entry.isDirectory() && !entry.isFile()) kind = statSync(file);
    } catch (error) {
      if (wanted) unreadable.push({ file, why: describeSystemError(error) });
      return;
    }
    const inside = kind.isDirectory();
    if (kind.isFile() && /^premortem\.ya?ml$/.test(name)) configs.push(file);
    if (kind.isFile() && !wanted && hasRunbookName(name) && !isIgnored(ignores, resolve(file), false)) scripts.push(file);
    if (!inside && (!wanted || bundleOf(file)?.skipped)) return;
    if (ignores.length > 0 && isIgnored(ignores, resolve(file), inside)) {
      ignored.push(inside ? `${file}/` : file);
    } else if (inside) enter(file, ignores);
    else if (kind.isFile()) candidates.push({ file, asked: false });
  };

  let folder = false;
  try {
    folder = statSync(path).isDirectory();
  } catch (error) {
    const isUnsaved = fileView()?.unsaved(path) !== undefined;
    if (!isUnsaved) return { candidates, unreadable: [{ file: normalizePath(path), why: describeSystemError(error) }], ignored, folder };
  }
  try {
    if (folder) enter(normalizePath(path), ignoresOf(path));
  } catch (error) {
    if (!(error instanceof FolderTooLarge)) throw error;
    const why = `it holds more than ${MAX_DOCUMENTS} documents or ${MAX_ENTRIES} files: pass a more specific directory, or the files themselves`;
    return { candidates: [], unreadable: [{ file: normalizePath(path), why }], ignored, folder };
  }
  if (!folder) candidates.push({ file: normalizePath(path), asked: true });
  return { candidates, unreadable, ignored, folder, configs, scripts, hasHidden };
}

/** How many entries of an ignored folder are inspected. */
const MAX_INSPECTED = 1000;

/** Whether the first entries of an ignored folder and its subfolders include a possible input. */
export function containsInputs(folder: string): boolean {
  const open = [folder];
  let seen = 0;
  for (const here of open) {
    let entries: readonly Dirent[] = [];
    try {
      entries = readdirSync(here, { withFileTypes: true });
    } catch {
      // An unreadable folder counts as empty.
    }
    if (entries.some((entry) => !entry.isDirectory() && isInputName(entry.name))) return true;
    seen += entries.length;
    if (seen > MAX_INSPECTED) return false;
    for (const entry of entries) if (entry.isDirectory() && !isSkippedName(entry.name)) open.push(join(here, entry.name));
  }
  return false;
}

/** The text of a file, or why it cannot be read. File system errors are returned, not thrown. */
export const readTextFile = (file: string): string | Unreadable => readIn(file, encodingOf(file));

/** Reads a configuration, a rule or a report, to which no `encoding` applies. */
export const readOwnFile = (file: string): string | Unreadable => readIn(file, undefined);

function readIn(file: string, encoding: Encoding): string | Unreadable {
  const view = fileView();
  const read = (): string | Unreadable => readFromDisk(file, encoding);
  return view ? (view.unsaved(file) ?? view.remember(file, `text in ${encoding}`, read)) : read();
}

function readFromDisk(file: string, encoding: Encoding): string | Unreadable {
  try {
    if (file === STDIN) return decode(file, readFileSync(0), encoding);
    const handle = openSync(file, 'r');
    try {
      const small = readIfSmall(handle);
      if (small) return decode(file, small, encoding);
      const { size } = fstatSync(handle);
      if (size > MAX_TEXT_BYTES) return { file, why: tooLarge(size) };
      const bytes = readFileSync(handle);
      return bytes.length > MAX_TEXT_BYTES ? { file, why: tooLarge(bytes.length) } : decode(file, bytes, encoding);
    } finally {
      closeSync(handle);
    }
  } catch (error) {
    return { file, why: describeSystemError(error) };
  }
}

const SCRATCH = Buffer.allocUnsafeSlow(64 * 1024);

/** Reads without allocating, since a repository has thousands of small files. The result is valid until the next call. */
function readIfSmall(handle: number): Buffer | undefined {
  const stats = fstatSync(handle);
  if (!stats.isFile() || stats.size === 0 || stats.size >= SCRATCH.length) return undefined;
  const length = readSync(handle, SCRATCH, 0, SCRATCH.length, 0);
  return length === stats.size ? SCRATCH.subarray(0, length) : undefined;
}

export function tooLarge(size: number): string {
  const megabytes = Math.ceil(size / 1024 / 1024);
  return `it has ${megabytes} MB; the limit is 4096 MB for a file written by kubectl get -o json, and 512 MB for other input. Run premortem collect for a smaller snapshot`;
}

/** Each ASCII character of UTF-16 has a NUL byte, which is valid in the other encodings. */
const STARTS_AS_UTF_16 = /^(?:[\t-~]\0){2}|^(?:\0[\t-~]){2}/;
const LACKS_MARK = 'this looks like UTF-16 without a byte-order mark: pass --encoding utf-16le or utf-16be, or save the file as UTF-8';

function decode(file: string, bytes: Buffer, encoding: Encoding): string | Unreadable {
  const text = decodeText(bytes, encoding);
  if (STARTS_AS_UTF_16.test(text)) return undecodable(file, text, 0, encoding ? LACKS_MARK : undecodableMessage(bytes));
  // The parsers report a binary file. A container may log any bytes, and a dump may be cut off within a character.
  if (isDecodable(bytes, encoding) || text.includes('\0') || text.includes(LOG_START)) return text;
  const at = firstUndecodable({ file, text });
  return at === undefined ? text : undecodable(file, text, at, undecodableMessage(bytes, encoding));
}

function undecodable(file: string, text: string, at: number, message: string): Unreadable {
  const { line, column } = locationOf(lineSource(file, withLineFeeds(text)), { start: at, end: at });
  return { file, why: `${file}:${line}:${column}: ${message}`, undecodable: { text, at, message } };
}

/** A path with forward slashes and without `./`. */
export function normalizePath(path: string): string {
  return normalize(path).split(sep).join('/');
}

/** The same value for all spellings of one file's path. */
export function canonicalPath(file: string): string {
  return (
    unlessThrows(() => (file === STDIN ? file : normalizePath(realpathSync(file)))) ??
    normalizePath(isAbsolute(file) ? file : join(process.cwd(), file))
  );
}

/** Throws if more than one argument is standard input. */
export function refuseTwoStdins(paths: readonly string[]): void {
  if (paths.filter((path) => path === '-').length > 1) throw new CommandError('standard input (-) can be read only once');
}

/** Normalizes a path to the form used in settings: relative to the working directory. */
export const relativeToCwd = (file: string): string =>
  file === STDIN || NORMALIZED.test(file) ? file : normalizePath(relative('.', resolve(file)));

/** Paths that are already normalized. Most are, and this is called often. */
const NORMALIZED = /^[\w-][\w.-]*(\/[\w-][\w.-]*)*$/;

export const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
