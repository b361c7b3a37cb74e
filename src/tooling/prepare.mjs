/**
 * Builds a clone when npm packs it or installs from it, and when pre-commit runs it. It never runs for an install from a registry or
 * a tarball. Plain JavaScript, because the build tools may not be installed yet.
 */
import { execSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, readdirSync, realpathSync, statSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const modifiedAt = (path) => statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** Whether `dist/` holds a full build that is newer than its sources. */
function isBuilt() {
  const builtAt = Math.min(modifiedAt('dist/cli.cjs'), modifiedAt('dist/library.mjs'));
  const below = (folder) => readdirSync(join(root, folder), { recursive: true }).map((name) => join(folder, name));
  const sources = ['package.json', ...['src', 'rules', 'versions'].flatMap(below)].filter((path) => !/^src.(?:generated|plugins.registry.parts)/.test(path));
  return builtAt > 0 && sources.every((path) => modifiedAt(path) <= builtAt);
}

/**
 * For `npm install -g git+...`, npm runs a nested install in a temporary clone. That install inherits `--global` and replaces the
 * destination with a link to the clone, which npm then deletes (npm/cli#4148). This puts an empty folder back in place of that link.
 */
function restoreGlobalDestination() {
  const { _PACOTE_NO_PREPARE_: isNestedInstall, npm_config_global_prefix: prefix, npm_package_name: name } = process.env;
  if (!isNestedInstall || !prefix || !name) return;
  const destination = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', name);
  if (!existsSync(destination) || !lstatSync(destination).isSymbolicLink() || realpathSync(destination) !== realpathSync(root)) return;
  unlinkSync(destination);
  mkdirSync(destination);
}

/** Runs npm on the clone, whatever the calling npm was asked to do. Output goes to standard error, since `npm pack` prints a file name. */
function npm(command) {
  const env = { ...process.env, npm_config_global: 'false', npm_config_location: 'user', npm_config_prefix: '', npm_config_dry_run: 'false' };
  execSync(`npm ${command}`, { cwd: root, env, stdio: ['ignore', 2, 2] });
}

restoreGlobalDestination();
// `npm ci` is followed by a build, the tests or `npm pack`, and each of those builds.
if (process.env.npm_command !== 'ci' && !isBuilt()) {
  if (!existsSync(join(root, 'node_modules/tsx'))) npm('ci --include=dev --ignore-scripts --no-audit --no-fund');
  npm('run build');
}
