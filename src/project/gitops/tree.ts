import { type Dirent, existsSync, readdirSync, readFileSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import { type FileRole, onlyDeclaresObjects, roleOf } from '../../gitops/desired/classify.js';
import { isEqual, unlessThrows } from '../../model/values.js';
import type { Parsed } from '../../input/read/fragment.js';
import { bundleOf } from '../discovery/bundles.js';
import { isSkippedName, normalizePath, readTextFile, type Unreadable } from '../discovery/files.js';
import { invalidInput } from '../../input/read/parse.js';
import { isDocument } from '../../source/file-names.js';
import { type Ignores, ignoresOf, inFolder, isIgnored } from '../discovery/git-ignore.js';
import { trackedIgnoredFiles } from '../changes/git.js';
import { memoize } from '../../model/memoize.js';
import { isKustomization, joinPath, KUSTOMIZATION_NAMES, NORMALIZED, type PathKind, type Tree, type TreeReads } from '../../gitops/tree.js';
import type { Parser } from '../../gitops/parser.js';
import { readStoredText, type StoredFiles } from '../changes/stored-files.js';

/** Dot folders in which tools and people keep manifests. */
const DEPLOYMENT_FOLDER = /^\.(?:k8s|kubernetes|helm|deploy|argo(?:cd)?|flux)$/;
const isHidden = (name: string): boolean => isSkippedName(name) && !DEPLOYMENT_FOLDER.test(name);

const cachedRoleOf = memoize(roleOf);

/** A tree on disk. It follows no link that leaves the repository. */
export class FolderTree implements Tree {
  readonly folder: string;
  /** The top of the git repository, else `folder`. */
  readonly root: string;
  readonly files: readonly string[];
  readonly charts: readonly string[];
  readonly parse: Parser;
  readonly outsideLinks = new Map<string, string>();
  private readonly kinds = new Map<string, PathKind>();
  private readonly listings = new Map<string, readonly string[]>();
  /** The names in each folder that has been listed. */
  private readonly names = new Map<string, ReadonlySet<string>>();
  readonly prefix: string;
  private readonly roles = new Map<string, FileRole>();
  private readonly declaring = new Map<string, boolean>();
  private reads: TreeReads[number][] | undefined;
  private readonly texts = new Map<string, string | undefined>();
  private readonly undecodable = new Map<string, Unreadable['undecodable']>();
  private readonly contents = new Map<string, Buffer>();
  private readonly storedTexts = new Map<string, string | undefined>();
  private readonly stored: StoredFiles | undefined;
  private readonly workingTree: string | undefined;

  /** Without `stored`, every file counts as stored. The checkout of a revision has links to the ignored files of `workingTree`. */
  constructor(folder: string, paths: readonly string[], parse: Parser, stored?: StoredFiles, workingTree?: string) {
    this.workingTree = workingTree;
    this.stored = stored;
    this.folder = realpathSync(folder);
    this.root = repositoryRoot(this.folder);
    this.prefix = normalizePath(relative(this.root, this.folder));
    this.parse = parse;
    this.files = [...new Set((paths.length > 0 ? paths : ['.']).flatMap((path) => this.list(path)))].sort();
    this.charts = this.files.filter((file) => posix.basename(file) === 'Chart.yaml').map((file) => posix.dirname(file));
  }

  record<T>(run: () => T): { readonly result: T; readonly reads: TreeReads } {
    const reads: TreeReads[number][] = [(other) => other.prefix === this.prefix];
    this.reads = reads;
    try {
      return { result: run(), reads };
    } finally {
      this.reads = undefined;
    }
  }

  repeats(reads: TreeReads): boolean {
    return reads.every((isSame) => isSame(this));
  }

  kind(path: string): PathKind {
    const kind = this.kinds.getOrInsertComputed(path, () => this.lookUp(path));
    this.reads?.push((other) => other.kind(path) === kind);
    return kind;
  }

  private lookUp(path: string): PathKind {
    const name = posix.basename(path);
    if (!/^\.{0,2}$|^\.git$/i.test(name) && this.names.get(posix.dirname(path))?.has(name) === false) return 'missing';
    const absolute = resolve(this.folder, path);
    if (!this.contains(absolute)) return 'outside';
    if (!existsSync(absolute)) return 'missing';
    const real = realpathSync(absolute);
    if (!this.contains(real) && !this.contains(real, this.workingTree)) return 'outside';
    const stats = statSync(absolute);
    if (stats.isDirectory()) return 'folder';
    return stats.isFile() ? 'file' : 'missing';
  }

  list(path: string, { dotFiles = false } = {}): readonly string[] {
    const files = this.listings.getOrInsertComputed(`${dotFiles} ${path}`, () => this.walk(path, dotFiles));
    this.reads?.push((other) => isEqual(other.list(path, { dotFiles }), files));
    return files;
  }

  private walk(path: string, dotFiles: boolean): string[] {
    const kind = this.kind(path);
    if (kind !== 'folder') return kind === 'file' ? [path] : [];
    const [found, ignored]: [string[], string[]] = [[], []];
    const enter = (folder: string, above: Ignores, ancestors: readonly string[], known?: string): void => {
      const absolute = this.absolute(folder);
      const real = known ?? realpathSync.native(absolute);
      if (ancestors.includes(real)) return;
      const entries = entriesOf(absolute);
      const ignores = entries.some(({ name }) => name === '.gitignore') ? inFolder(above, absolute) : above;
      this.names.set(folder, new Set(entries.map(({ name }) => name)));
      for (const entry of entries.filter((one) => !isHidden(one.name) || (dotFiles && one.isFile() && one.name !== '.git'))) {
        const child = folder === '.' ? entry.name : `${folder}/${entry.name}`;
        if (!entry.isSymbolicLink()) this.kinds.set(child, entry.isFile() ? 'file' : entry.isDirectory() ? 'folder' : 'missing');
        const childKind = this.kind(child);
        if (isIgnored(ignores, absolute + sep + entry.name, childKind === 'folder')) ignored.push(child);
        else if (childKind === 'file') found.push(child);
        else if (childKind !== 'folder' && entry.isSymbolicLink()) this.noteLink(child, childKind);
        // Links below a link are not followed: they could multiply without limit.
        else if (childKind === 'folder' && (entry.isDirectory() || real === absolute))
          enter(child, ignores, [...ancestors, real], entry.isDirectory() ? real + sep + entry.name : undefined);
      }
    };
    enter(path, ignoresOf(resolve(this.folder, path)), []);
    const tracked = ignored.length > 0 ? trackedIgnoredFiles(resolve(this.folder, path)) : [];
    const visible = tracked.filter((name) => !name.split('/').some(isHidden)).map((name) => joinPath(path, name));
    return [...found, ...visible.filter((file) => this.kind(file) === 'file')].sort();
  }

  /** A link may also lead to something that only the machine of its author has. */
  private noteLink(link: string, kind: PathKind): void {
    const target = resolve(this.folder, dirname(link), readlinkSync(resolve(this.folder, link)));
    if (kind === 'outside' || !this.contains(target)) this.outsideLinks.set(link, target);
  }

  text(file: string): string | undefined {
    const text = this.texts.getOrInsertComputed(file, () => {
      const content = this.kind(file) === 'file' ? readTextFile(this.absolute(file)) : undefined;
      if (typeof content !== 'object') return content;
      this.undecodable.set(file, content.undecodable);
      return content.undecodable?.text;
    });
    this.reads?.push((other) => other.text(file) === text);
    return text;
  }

  isUndecodable(file: string): boolean {
    const text = this.text(file);
    return text !== undefined && this.undecodable.get(file)?.text === text;
  }

  storedText(file: string): string | undefined {
    const [text, stored] = [this.text(file), this.stored];
    return stored && text !== undefined
      ? this.storedTexts.getOrInsertComputed(file, () => readStoredText(stored, this.absolute(file), text))
      : text;
  }

  withTexts(textOf: (file: string) => string | undefined): Tree {
    const replaced: Pick<Tree, 'text' | 'bytes' | 'role'> = {
      text: (file) => textOf(file) ?? this.text(file),
      bytes: (file) => (textOf(file) === undefined ? this.bytes(file) : Buffer.from(textOf(file)!)),
      role: (file) => this.role(file),
    };
    return Object.assign(Object.create(this) as Tree, replaced);
  }

  bytes(file: string): Buffer {
    return this.text(file) === undefined
      ? Buffer.alloc(0)
      : this.contents.getOrInsertComputed(file, () => readFileSync(resolve(this.folder, file)));
  }

  parsed(file: string): Parsed {
    const parsed = this.parse({ file, text: this.text(file) ?? '' });
    const problem = this.isUndecodable(file) ? this.undecodable.get(file) : undefined;
    return problem ? invalidInput(parsed, problem.at, problem.message) : parsed;
  }

  role(file: string): FileRole {
    const role = this.roles.getOrInsertComputed(file, () => this.classify(file));
    this.reads?.push((other) => other.role(file) === role);
    return role;
  }

  onlyDeclaresObjects(file: string): boolean {
    return this.declaring.getOrInsertComputed(
      file,
      () => isDocument(file) && !this.isInBundle(file) && onlyDeclaresObjects(this.text(file) ?? ''),
    );
  }

  reclassify(file: string, role: FileRole): void {
    this.roles.set(file, role);
  }

  private classify(file: string): FileRole {
    if (isKustomization(file)) return 'tool';
    if (!isDocument(file)) return 'other';
    for (const { index } of file.matchAll(/(?:^|\/)(?:templates|crds)(?=\/)/g))
      if (this.charts.includes(file.slice(0, index) || '.')) return 'template';
    return this.isInBundle(file) ? 'input' : cachedRoleOf(this.parsed(file));
  }

  private isInBundle(file: string): boolean {
    return bundleOf(this.absolute(file)) !== undefined;
  }

  private absolute(path: string): string {
    return sep === '/' && this.folder !== '/' && NORMALIZED.test(path) ? `${this.folder}/${path}` : resolve(this.folder, path);
  }

  kustomizationIn(folder: string): string | undefined {
    if (this.kind(folder) !== 'folder') return undefined;
    return KUSTOMIZATION_NAMES.map((name) => joinPath(folder, name)).find((file) => this.kind(file) === 'file');
  }

  fromRoot(path: string): string {
    const local = joinPath('.', path);
    if (this.kind(local) !== 'missing') return local;
    const rooted = normalizePath(relative(this.folder, join(this.root, path)));
    return this.kind(rooted) === 'missing' ? local : rooted;
  }

  rooted(file: string): string {
    return file.includes('..') || isAbsolute(file)
      ? normalizePath(relative(this.root, resolve(this.folder, file)))
      : joinPath(this.prefix, file);
  }

  private contains(absolute: string, root: string = this.root): boolean {
    const path = relative(root, absolute);
    return !isAbsolute(path) && !path.split(sep).some((part) => part === '..' || part.toLowerCase() === '.git');
  }
}

function repositoryRoot(folder: string): string {
  for (let here = folder; dirname(here) !== here; here = dirname(here)) if (existsSync(join(here, '.git'))) return here;
  return folder;
}

/** Input discovery reports folders that cannot be listed. */
function entriesOf(folder: string): Dirent[] {
  return unlessThrows(() => readdirSync(folder, { withFileTypes: true })) ?? [];
}
