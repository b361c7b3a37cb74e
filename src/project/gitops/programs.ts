/** Finds kustomize and helm, also behind the shim of a version manager, which would not work without the user's environment. */
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join } from 'node:path';
import { unlessThrows } from '../../model/values.js';
import { repositoryOf } from '../changes/git.js';
import { temporaryFolder } from '../changes/temporary-folder.js';

/** Relative entries of PATH are skipped: they would find programs in the pull request. */
export const searchPath = (): string[] => (process.env['PATH'] ?? '').split(delimiter).filter((folder) => isAbsolute(folder));

/** A larger file is neither a wrapper nor a list of versions. The project's own limit. */
const MAX_TEXT_BYTES = 65_536;

function shortTextOf(file: string): string {
  const stats = unlessThrows(() => statSync(file));
  return (stats?.isFile() && stats.size <= MAX_TEXT_BYTES && unlessThrows(() => readFileSync(file, 'utf8'))) || '';
}

export const isScript = (file: string): boolean => shortTextOf(file).startsWith('#!');

const digests = new Map<string, string>();

/** Changes whenever a program is installed again. */
export function installationOf(file: string): string {
  const { size, ctimeMs } = statSync(file);
  return JSON.stringify([file, size, ctimeMs]);
}

/** The same for each installation of a program. Reads the whole file. */
export function digestOfProgram(file: string): string {
  const installation = installationOf(file);
  return digests.getOrInsertComputed(installation, () => unlessThrows(() => hash('sha256', readFileSync(file))) ?? installation);
}

/** A shim of mise is a link to mise, and one of asdf is a script that calls `asdf exec` (https://asdf-vm.com/manage/versions.html). */
function managerOf(shim: string): string | undefined {
  const target = realpathSync(shim);
  return basename(target) === 'mise' ? target : /^exec "?((?:\/[^"\n]*\/)?asdf)"? exec /m.exec(shortTextOf(shim))?.[1];
}

/** Only a version number is taken from the repository, because a version manager's files can name programs to run. */
function pinnedVersion(name: string): string | undefined {
  const files = ['.', repositoryOf('.') ?? '.'].flatMap((folder) =>
    ['mise.toml', '.mise.toml', '.tool-versions'].map((file) => join(folder, file)),
  );
  const pin = new RegExp(String.raw`^"?(?:[\w:/-]+/)?${name}"?[ \t=]+["']?(v?\d[\d.]*|latest)(?=["'\s]|$)`, 'm');
  return pin.exec(files.map(shortTextOf).join('\n'))?.[1];
}

function askManager(manager: string, name: string, timeout: number): string | undefined {
  const { path: cwd, remove } = temporaryFolder('premortem-versions-');
  try {
    const version = pinnedVersion(name);
    if (version) writeFileSync(join(cwd, '.tool-versions'), `${name} ${version}\n`);
    const { status, stdout } = spawnSync(manager, ['which', name], { cwd, env: { ...process.env, PWD: cwd }, timeout, encoding: 'utf8' });
    return [status === 0 ? stdout.trim() : ''].find((file) => isAbsolute(file) && existsSync(file));
  } finally {
    remove();
  }
}

/** `timeout` limits the version manager, in milliseconds. */
export function findProgram(name: string, timeout: number): string | undefined {
  const files = searchPath().map((folder) => join(folder, process.platform === 'win32' ? `${name}.exe` : name));
  const file = files.find((candidate) => existsSync(candidate));
  const manager = file && managerOf(file);
  return (manager && askManager(manager, name, timeout)) || file;
}
