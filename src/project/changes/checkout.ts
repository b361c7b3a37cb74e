import { existsSync, type Dirent, mkdirSync, readdirSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, parse, relative, resolve, sep } from 'node:path';
import { unlessThrows } from '../../model/values.js';
import { plural } from '../../model/list.js';
import { CommandError } from '../../model/command-error.js';
import { isInputOrConfigName } from '../discovery/files.js';
import { git, gitText, namesIn, readGitObjects, resolveCommit } from './git.js';
import { CHECKOUT_PREFIX } from './checkout-root.js';
import { temporaryFolder } from './temporary-folder.js';
import type { StoredFiles } from './stored-files.js';

/** A temporary checkout of a revision's documents. */
export interface Checkout {
  readonly commit: string;
  /** The counterpart of the working directory. */
  readonly folder: string;
  /** The counterpart of the file system root. A path that resolves to somewhere outside it has its current content. */
  readonly root: string;
  /** Sentences about submodules, links and sparse paths that could not be compared. */
  readonly remarks: readonly string[];
  readonly stored: StoredFiles;
  readonly workingTree: string | undefined;
  /** Checks out the remaining files too, for when a document refers to one. */
  readonly complete: () => void;
  readonly remove: () => void;
}

interface Filled extends Pick<Checkout, 'remarks' | 'stored'> {
  readonly patterns: readonly string[];
  readonly others: (() => void)[];
}

/** A repository or submodule to check out. `top` is its working tree, if it has one, and `home` is the destination. */
interface Repository {
  readonly top: string | undefined;
  readonly home: string;
  /** Its path from the main repository. */
  readonly name: string;
  readonly asHere: boolean;
}

/**
 * Checks out a revision's documents into a temporary mirror of the file system. Files outside the repository, and ignored files in it, are
 * linked to their current versions, so that an unchanged tree reads the same on both sides. `asHere` omits what a sparse checkout omits.
 * Does not modify the repository. Throws a CommandError for an unknown revision.
 */
export const checkOutRevision = (revision: string, asHere: boolean): Checkout => checkOutObject(resolveCommit(revision), asHere);

/** The same for the id of a commit or a tree. */
export function checkOutObject(commit: string, asHere: boolean): Checkout {
  const prefix = gitText(['rev-parse', '--show-prefix']);
  const top = topOf();
  const { path: root, remove } = temporaryFolder(CHECKOUT_PREFIX);
  try {
    const home = top === undefined ? root : join(root, relative(parse(top).root, top));
    mkdirSync(home, { recursive: true });
    const { remarks, others, stored } = fill({ top, home, name: '', asHere }, commit);
    if (top !== undefined) surround(top, root);
    const folder = join(home, prefix);
    mkdirSync(folder, { recursive: true });
    return {
      commit,
      folder,
      root,
      remarks,
      stored,
      workingTree: top,
      complete: () => others.splice(0).forEach((write) => write()),
      remove,
    };
  } catch (error) {
    remove();
    throw error;
  }
}

/** The root of the working tree. Undefined in a bare repository. */
function topOf(): string | undefined {
  return unlessThrows(() => gitText(['rev-parse', '--show-toplevel']), CommandError);
}

/** Writes a commit's files and links the ignored ones. Returns the exclude patterns that keep the latter out of folder scans. */
function fill(repository: Repository, commit: string): Filled {
  const { top, home } = repository;
  const there = top === undefined ? [] : ['-C', top];
  const entries = namesIn(git([...there, 'ls-tree', '-r', '-z', '--full-tree', commit])).flatMap((line) => {
    const [, mode, object, path] = /^(\d+) (?:blob|commit) ([0-9a-f]+)\t([\s\S]+)$/.exec(line) ?? [];
    return mode !== undefined && isInside(path!) ? [{ mode, object: object!, path: path! }] : [];
  });
  // Mark a repository root, so that ignore files above it do not apply.
  mkdirSync(join(home, '.git/info'), { recursive: true });
  const absent = top === undefined || !repository.asHere ? new Set<string>() : leftOut(top);
  const pathsOf = (matches: (path: string) => boolean) =>
    entries.filter(({ mode, path }) => mode !== SUBMODULE && mode !== LINK && matches(path) && !absent.has(path)).map(({ path }) => path);
  const files = pathsOf(isInputOrConfigName);
  const write = (paths: readonly string[]) => checkOut(there, commit, home, paths);
  write(files);
  // Keep every link, whatever its name, because it may lead to a folder.
  const links = entries.filter(({ mode }) => mode === LINK);
  const targets = readGitObjects(
    links.map(({ object }) => object),
    there,
  );
  const refused = links.filter(({ path }, i) => !placeLink(repository, path, targets[i]!.toString('utf8')));
  const below = entries.filter(({ mode }) => mode === SUBMODULE).map((one) => submodule(repository, one.path, one.object));
  const known = [...files, ...links.map(({ path }) => path)];
  const patterns = [...(top === undefined ? [] : ignored(top, home, known)), ...below.flatMap((one) => one.patterns)];
  writeFileSync(join(home, '.git/info/exclude'), patterns.map((one) => `${one}\n`).join(''));
  const others = () => write(pathsOf((path) => !isInputOrConfigName(path)));
  const sparse = entries.filter(({ path }) => absent.has(path) && isInputOrConfigName(path)).length;
  const remark = `${plural(sparse, 'document')} outside this sparse checkout ${sparse === 1 ? 'was' : 'were'} not compared.`;
  return {
    remarks: [
      ...(sparse > 0 ? [remark] : []),
      ...refused.map(({ path }) => `The link ${path} leaves the repository at ${commit.slice(0, 12)}: it was not followed.`),
      ...below.flatMap((one) => one.remarks),
    ],
    patterns,
    stored: new Map(entries.map(({ path, object }) => [join(home, path), { object, repository: top ?? process.cwd() }])),
    others: [others, ...below.flatMap((one) => one.others)],
  };
}

/** The paths that a sparse checkout omits. */
const leftOut = (top: string): ReadonlySet<string> =>
  new Set(namesIn(git(['-C', top, 'ls-files', '-z', '-t'])).flatMap((line) => (line.startsWith('S ') ? [line.slice(2)] : [])));

/** Lets git write the files, so that encodings and filters apply as in a working tree. LFS objects are not downloaded. */
function checkOut(there: readonly string[], commit: string, home: string, paths: readonly string[]): void {
  if (paths.length === 0) return;
  const env = { GIT_INDEX_FILE: join(home, '.git/index'), GIT_WORK_TREE: home, GIT_LFS_SKIP_SMUDGE: '1' };
  git([...there, 'read-tree', commit], '', env);
  git([...there, 'checkout-index', '-z', '--stdin', `--prefix=${home}/`], paths.map((path) => `${path}\0`).join(''), env);
}

const SUBMODULE = '160000';
const LINK = '120000';

/** Whether a path stays inside the tree. git rejects other paths, but a crafted tree may contain them. */
const isInside = (path: string): boolean =>
  !path.startsWith('/') && path.split('/').every((part) => part !== '' && part !== '.' && part !== '..' && part !== '.git');

/** False if the link was left out. */
function placeLink({ top, home }: Repository, path: string, target: string): boolean {
  const file = join(home, path);
  const inside = !isAbsolute(target) && (resolve(dirname(file), target) + sep).startsWith(home + sep);
  // A link out of the tree could expose unrelated files, so keep it only if the working tree has the same one.
  if (inside) link(target, file);
  else if (top !== undefined && target === linkAt(join(top, path))) link(resolve(dirname(join(top, path)), target), file);
  else return false;
  return true;
}

function linkAt(file: string): string | undefined {
  return unlessThrows(() => readlinkSync(file));
}

/** Creates a symlink if possible. If not (Windows needs a privilege), a reference to the file reports it as missing. */
export function link(target: string, file: string): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    symlinkSync(target, file);
  } catch {
    // See above.
  }
}

/** Checks out a submodule at its recorded commit, or links its current state if that commit is not available. */
function submodule({ top, home, name, asHere }: Repository, path: string, commit: string): Filled {
  const own: Repository = { top: top && join(top, path), home: join(home, path), name: name === '' ? path : `${name}/${path}`, asHere };
  const quiet = (remark: string): Filled => ({ remarks: [remark], patterns: [], others: [], stored: new Map() });
  if (own.top === undefined || !existsSync(join(own.top, '.git')))
    return quiet(`The submodule ${own.name} is not checked out here: nothing in it was compared.`);
  try {
    git(['-C', own.top, 'cat-file', '-e', `${commit}^{commit}`]);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    link(own.top, own.home);
    return quiet(
      `The submodule ${own.name} does not have the commit ${commit.slice(0, 12)} here: it was not compared, and both sides use its current state.`,
    );
  }
  mkdirSync(own.home, { recursive: true });
  const filled = fill(own, commit);
  return { ...filled, patterns: filled.patterns.map((one) => `/${literal(path)}${one}`) };
}

/**
 * Links the working tree's ignored files that the revision lacks, and returns exclude patterns for them. The user's global excludes get no
 * patterns.
 */
function ignored(top: string, home: string, known: readonly string[]): string[] {
  const list = (...settings: readonly string[]) => {
    const names = (...args: readonly string[]) =>
      namesIn(git([...settings, '-C', top, 'ls-files', '--others', '--ignored', '--exclude-standard', '-z', ...args]));
    const all = names('--directory');
    // If the change starts ignoring a folder that the revision tracks, exclude only its other files.
    const folders = all.filter((name) => name.endsWith('/') && known.some((path) => path.startsWith(name)));
    const inside = folders.length === 0 ? [] : names('--', ...folders.map((name) => `:(literal)${name}`));
    return [...all.filter((name) => !folders.includes(name)), ...inside].filter((name) => !known.includes(name));
  };
  const all = list().filter((name) => isInside(name.replace(/\/$/, '')));
  const everywhere = new Set(list('-c', `core.excludesFile=${process.platform === 'win32' ? 'NUL' : '/dev/null'}`));
  for (const name of all) if (basename(name) !== 'node_modules') link(join(top, name), join(home, name.replace(/\/$/, '')));
  return all.filter((name) => everywhere.has(name) && !name.includes('\n')).map((name) => `/${literal(name)}`);
}

/** Escapes a path for use as a gitignore pattern. */
const literal = (path: string): string => path.replace(/[\\*?[\] ]/g, '\\$&');

/** Links the siblings of every ancestor of the working tree, for configurations and references outside the repository. */
function surround(top: string, root: string): void {
  for (let here = top, above = dirname(top); above !== here; here = above, above = dirname(above)) {
    const mirror = join(root, relative(parse(top).root, above));
    for (const entry of entriesOf(above)) {
      const target = join(above, entry.name);
      if (target === here || target === root || (entry.isFile() && !isInputOrConfigName(entry.name))) continue;
      link(target, join(mirror, entry.name));
    }
  }
}

/** Lists a folder. If it can be entered but not listed, returns only its configuration file. */
function entriesOf(folder: string): readonly Pick<Dirent, 'name' | 'isFile'>[] {
  return (
    unlessThrows(() => readdirSync(folder, { withFileTypes: true })) ??
    [{ name: 'premortem.yaml', isFile: () => true }].filter(({ name }) => existsSync(join(folder, name)))
  );
}
