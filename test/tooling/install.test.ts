/** Each documented way to install from an unbuilt clone, with the real npm and a temporary prefix. These tests need a registry. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { repository } from '../cli/git.js';
import { premortem, root } from '../cli/premortem.js';
import { long } from '../long.js';

const test = suite('install');

const folder = mkdtempSync(join(tmpdir(), 'premortem-install-'));
const example = join(folder, 'example');
test.before(() => cpSync(join(root, 'examples/master-reboot'), example, { recursive: true }));
test.after(() => rmSync(folder, { recursive: true, force: true }));

function npm(cwd: string, ...args: string[]): string {
  // `npm test` puts the tools of this checkout on the PATH, and a user has none of them.
  const PATH = process.env
    .PATH!.split(delimiter)
    .filter((path) => !path.includes('node_modules'))
    .join(delimiter);
  // The limit only ends a hang: in CI, these tests get little CPU time beside the lab.
  const options = { cwd, env: { ...process.env, PATH }, encoding: 'utf8', stdio: 'pipe', timeout: 900_000 } as const;
  return execFileSync('npm', [...args, '--prefer-offline', '--no-audit', '--no-fund'], options);
}

/** The clones hold no more than the Dockerfile copies, so a file that its build stage lacks fails a test. */
const [, buildStage] = readFileSync(join(root, 'Dockerfile'), 'utf8').split(/^FROM /m);
const sources = [...buildStage.matchAll(/^COPY (.*) \S+$/gm)].flatMap(([, paths]) => paths.split(' '));

function unbuiltClone(name: string): string {
  const clone = join(folder, `${name}-clone`);
  mkdirSync(clone);
  for (const path of [...sources, '.npmrc', '.gitignore']) cpSync(join(root, path), join(clone, path), { recursive: true });
  return clone;
}

/** To save time only the git route installs every dependency and compiles. The others install tsx and use it to copy this checkout's build. */
function withCopyingBuild(clone: string): string {
  const manifest = JSON.parse(readFileSync(join(clone, 'package.json'), 'utf8'));
  manifest.dependencies = {};
  manifest.devDependencies = { tsx: manifest.devDependencies.tsx };
  manifest.scripts.build = 'tsx copy.cjs';
  writeFileSync(join(clone, 'package.json'), JSON.stringify(manifest));
  // Packing takes long, so the copy has neither the bytecode nor the library and the single file.
  const options = '{ recursive: true, filter: (path) => !/dist.(cli.code-|library|premortem)/.test(path) }';
  const copy = `fs.cpSync(${JSON.stringify(join(root, 'dist'))}, 'dist', ${options});`;
  writeFileSync(join(clone, 'copy.cjs'), `const fs = require('node:fs');\n${copy}`);
  return clone;
}

const install = (prefix: string, cwd: string, spec: string) => npm(cwd, 'install', '-g', '--prefix', join(folder, prefix), spec);

function assertLints(prefix: string): void {
  const args = ['lint', '-f', 'json', '--today', '2026-11-24'];
  const expected = premortem(args, { cwd: example });
  assert.match(expected.stdout, 'kube-proxy/dead-watch');
  for (const name of ['premortem', 'kubectl-premortem']) {
    const env = { PATH: dirname(process.execPath), LANG: 'C' };
    const { status, stdout, stderr, error } = spawnSync(join(folder, prefix, 'bin', name), args, { cwd: example, env, encoding: 'utf8' });
    assert.is(status, 1, error?.message ?? stderr);
    assert.equal([stdout, stderr], [expected.stdout, expected.stderr]);
  }
}

test('npm install -g . installs a working command', () => {
  install('linked', withCopyingBuild(unbuiltClone('linked')), '.');
  assertLints('linked');
});

test('npm install -g git+file://... installs a working command', () => {
  const clone = unbuiltClone('git');
  repository(clone);
  install('git', folder, `git+file://${clone}`);
  rmSync(clone, { recursive: true });
  assertLints('git');
});

long(test)('npm ci && npm pack, then a global install of the tarball, gives a working command', () => {
  const clone = withCopyingBuild(unbuiltClone('packed'));
  npm(clone, 'ci');
  install('packed', folder, join(clone, npm(clone, 'pack').trim()));
  rmSync(clone, { recursive: true });
  assertLints('packed');
});

test.run();
