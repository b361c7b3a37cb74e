/** Builds images with neutral names from the Redis and the PostgreSQL on the PATH. */
import { execFileSync } from 'node:child_process';
import { chmodSync, copyFileSync, cpSync, existsSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { AddImages } from '../image.js';
import { pathOf } from '../programs.js';

export const IMAGES = { Redis: 'lab.invalid/amber:1', PostgreSQL: 'lab.invalid/birch:1' };

const IMAGE_PROGRAMS = ['redis-server', 'redis-cli', 'postgres', 'initdb', 'pg_isready'];
/** The modules that initdb loads. */
const MODULES = ['plpgsql.so', 'dict_snowball.so'];

/** PostgreSQL's tools are taken from the server's folder, because Debian puts Perl wrappers of the same names on the PATH. */
export function storeProgram(name: string): string | undefined {
  const server = pathOf(name.startsWith('redis') ? 'redis-server' : 'postgres');
  const file = server && join(dirname(realpathSync(server)), name);
  return file && existsSync(file) ? file : undefined;
}

/** Why the stores cannot run here; undefined if the stores can run. */
export function missingStores(): string | undefined {
  const absent = [...IMAGE_PROGRAMS, 'psql', 'pg_config'].filter((program) => !storeProgram(program));
  return absent.length > 0 ? `no ${absent.join(', ')} on the PATH (conda-forge has the stores as redis-server and postgresql)` : undefined;
}

const outputOf = (program: string, ...args: string[]) => execFileSync(program, args, { encoding: 'utf8' }).trim();
const librariesOf = (file: string) => outputOf('ldd', file).match(/\/\S+(?= \(0x)/g) ?? [];

/** Each file keeps its path, because the programs find their libraries and data relative to themselves. */
export const addStoreImages: AddImages = (root) => {
  const programs = IMAGE_PROGRAMS.map((name) => storeProgram(name)!);
  const [modules, shared] = outputOf(storeProgram('pg_config')!, '--pkglibdir', '--sharedir').split('\n');
  const binaries = [...programs, ...MODULES.map((name) => join(modules, name))];
  for (const file of new Set([...binaries, ...binaries.flatMap(librariesOf)])) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    copyFileSync(file, join(root, file));
  }
  cpSync(shared, join(root, shared), { recursive: true, dereference: true, filter: (path) => !/\/(doc|man|terminfo)$/.test(path) });
  for (const [index, name] of IMAGE_PROGRAMS.entries()) symlinkSync(programs[index], join(root, 'bin', name));
  for (const folder of ['data', 'etc', 'tmp']) {
    mkdirSync(join(root, folder), { recursive: true });
    chmodSync(join(root, folder), 0o777);
  }
  // PostgreSQL refuses to run as root, or as a user without a name.
  writeFileSync(join(root, 'etc/passwd'), 'app:x:999:999::/data:/bin/sh\n');
  copyFileSync(new URL('store.sh', import.meta.url), join(root, 'store.sh'));
  const common = { Entrypoint: ['sh', '/store.sh'], User: '999:999', WorkingDir: '/data' };
  return {
    [IMAGES.Redis]: { ...common, Cmd: ['redis-server'] },
    [IMAGES.PostgreSQL]: { ...common, Cmd: ['postgres'], StopSignal: 'SIGINT' },
  };
};
