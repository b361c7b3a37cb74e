import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { unlessThrows } from '../../model/values.js';
import { CommandError, quoted } from '../../model/command-error.js';
import { normalizePath } from '../discovery/files.js';
import { decodeText, encodingOf } from '../system/encoding/text.js';

const MAX_OUTPUT = 1 << 30;

/** git ran and failed. */
class GitError extends CommandError {
  status: number | undefined;
}

/** Runs git. Throws a CommandError with the first line of its error output. */
export function git(args: readonly string[], input?: string, env: Readonly<Record<string, string>> = {}): Buffer {
  try {
    // Loaded lazily: most runs do not need it, and it loads the network modules.
    return process.getBuiltinModule('node:child_process').execFileSync('git', args, {
      input: input ?? '',
      maxBuffer: MAX_OUTPUT,
      stdio: ['pipe', 'pipe', 'pipe'],
      env: { ...process.env, GIT_OPTIONAL_LOCKS: '0', LC_ALL: 'C', ...env },
    });
  } catch (error) {
    const { code, status, stderr } = error as { code?: string; status?: number; stderr?: Buffer };
    if (code === 'ENOENT') throw new CommandError('git is not installed here, or not in PATH');
    const [first = 'it failed'] = (stderr?.toString('utf8') ?? '').trim().split('\n');
    // In containers, the checkout often belongs to another user. git then refuses to read it and prints the remedy.
    const allow = /^\s*(git config --global --add safe\.directory .*)$/m.exec(stderr?.toString('utf8') ?? '')?.[1];
    throw Object.assign(new GitError(`git ${args[0]}: ${first.replace(/^fatal: /, '')}`, allow), { status });
  }
}

/** The output of a git command that prints one line. */
export const gitText = (args: readonly string[]): string => git(args).toString('utf8').trim();

/** Splits the output of a git command that was given `-z`. */
export const namesIn = (out: Buffer): string[] =>
  out
    .toString('utf8')
    .split('\0')
    .filter((name) => name !== '');

/** Resolves a revision to a full commit id. Throws a CommandError if there is no such commit. */
export function resolveCommit(revision: string): string {
  try {
    return gitText(['rev-parse', '--verify', '--quiet', '--end-of-options', `${revision}^{commit}`]);
  } catch (error) {
    // git exits with 1 for an unknown revision, and with 128 if it cannot read the repository.
    if (!(error instanceof GitError && error.status === 1)) throw error;
    throw new CommandError(
      `${quoted(revision)} is neither a path nor a git revision`,
      'in a shallow clone, fetch it first: git fetch --unshallow, or set fetch-depth: 0 (GitHub) or GIT_DEPTH: 0 (GitLab)',
    );
  }
}

/** The changes in the working tree since it diverged from a revision. */
export interface ChangeSet {
  /** The merge base. */
  readonly base: string;
  /** Changed, deleted and untracked files, relative to the working directory. */
  readonly files: readonly string[];
  /** The old names of renamed files, by new name. */
  readonly was: ReadonlyMap<string, string>;
}

export function changedSince(revision: string): ChangeSet {
  const commit = resolveCommit(revision);
  // A shallow clone has no merge base, so compare with the revision itself.
  const base = unlessThrows(() => gitText(['merge-base', commit, 'HEAD'])) ?? commit;
  const top = gitText(['rev-parse', '--show-toplevel']);
  const all = [
    ...namesIn(git(['diff', '--name-only', '--no-renames', '-z', base, '--'])),
    ...namesIn(git(['ls-files', '--others', '--exclude-standard', '--full-name', '-z', top])),
  ];
  const here = (name: string) => normalizePath(relative('.', join(top, name)));
  const renamed = namesIn(git(['diff', '--name-status', '--find-renames', '--diff-filter=R', '-z', base, '--']));
  const was = new Map<string, string>();
  for (let i = 0; i + 2 < renamed.length; i += 3) was.set(here(renamed[i + 2]!), here(renamed[i + 1]!));
  return { base, files: [...new Set(all)].map(here).sort(), was };
}

/** Tracked files that match an ignore pattern, relative to `folder`. Empty if git fails. */
export function trackedIgnoredFiles(folder: string): string[] {
  return (
    unlessThrows(() => namesIn(git(['-C', folder, 'ls-files', '-z', '--cached', '--ignored', '--exclude-standard'])), CommandError) ?? []
  );
}

/** Reads objects in one git call, since each call takes milliseconds. A missing object is undefined. */
export function readGitObjects(names: readonly string[], there: readonly string[] = []): (Buffer | undefined)[] {
  if (names.length === 0) return [];
  const out = git([...there, 'cat-file', '--batch'], names.map((name) => `${name}\n`).join(''));
  let at = 0;
  return names.map(() => {
    const line = out.indexOf(10, at);
    const [, size] = /^[0-9a-f]+ \w+ (\d+)$/.exec(out.toString('latin1', at, line)) ?? [];
    at = line + 1;
    if (size === undefined) return undefined;
    at += Number(size) + 1;
    return out.subarray(at - 1 - Number(size), at - 1);
  });
}

/** The content of each file before a change, by its current name. Files that did not exist are omitted. */
export function readFilesBefore({ base, was }: ChangeSet, files: readonly string[]): ReadonlyMap<string, string> {
  const oldName = (file: string): string => was.get(file) ?? file;
  // The batch input is line-based.
  const names = files.filter((file) => !oldName(file).includes('\n'));
  const contents = readGitObjects(names.map((file) => `${base}:./${normalizePath(relative('.', oldName(file)))}`));
  return new Map(names.flatMap((file, i) => (contents[i] ? [[file, decodeText(contents[i], encodingOf(file))] as const] : [])));
}

/** A file's content in a commit, following submodules to their recorded commit. Undefined if it did not exist. */
export function readFileAtCommit(commit: string, file: string): string | undefined {
  const path = normalizePath(relative('.', file));
  const bytes = tryGit(['show', `${commit}:./${path}`]) ?? bytesInModule(commit, path);
  return bytes && decodeText(bytes, encodingOf(file));
}

function bytesInModule(commit: string, path: string): Buffer | undefined {
  const [top, module] = [repositoryOf('.'), repositoryOf(dirname(path))];
  if (top === undefined || module === undefined || module === top) return undefined;
  const pinned = tryGit(['-C', top, 'rev-parse', '--verify', '--quiet', `${commit}:${normalizePath(relative(top, module))}`])
    ?.toString()
    .trim();
  return pinned === undefined ? undefined : tryGit(['-C', module, 'show', `${pinned}:${normalizePath(relative(module, resolve(path)))}`]);
}

/** The root of the enclosing working tree. */
export function repositoryOf(folder: string): string | undefined {
  for (let here = resolve(folder); ; here = dirname(here)) {
    if (existsSync(join(here, '.git'))) return here;
    if (dirname(here) === here) return undefined;
  }
}

/** The output of git. Undefined if it fails. */
function tryGit(args: readonly string[]): Buffer | undefined {
  return unlessThrows(() => git(args));
}
