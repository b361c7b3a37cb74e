/**
 * The single-file build, the package, the pre-commit hook, the GitLab job and the image. Each is run as its system would run it,
 * without npm or the network.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, copyFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { load, loadAll } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lazy } from '../../src/model/memoize.js';
import { runStep } from './action-steps.js';
import { git, put, repository } from '../cli/git.js';
import { entry, folderWith, premortem, root } from '../cli/premortem.js';
import { requires, requiresPrograms } from '../requires.js';

const test = suite('packaging');
const withBash = requiresPrograms(test, 'bash');
const example = 'examples/master-reboot';
const text = (name: string) => readFileSync(join(root, name), 'utf8');
const manifest = JSON.parse(text('package.json')) as { version: string; bin: Record<string, string>; files: string[] };

/** What `npm pack` prints, and the tarball that it writes. */
const packing = lazy(() => {
  const { folder, remove } = folderWith({});
  process.on('exit', remove);
  const { stdout } = spawnSync('npm', ['pack', '--pack-destination', folder], { cwd: root, encoding: 'utf8' });
  return { stdout, tarball: join(folder, stdout.trim()) };
});

/**
 * A tarball of the command line, without its dependencies, which no test may download. All of their code that runs is bundled
 * (`library.test.ts`). npm reads a tarball at each call, so this one is not compressed and has no bytecode. `install.test.ts` has the real one.
 */
const packed = lazy(() => {
  const { folder, remove } = folderWith({ 'package/package.json': JSON.stringify({ ...manifest, dependencies: undefined }) });
  process.on('exit', remove);
  symlinkSync(join(root, 'dist'), join(folder, 'package/dist'));
  const paths = ['package.json', 'dist/cli.cjs', 'dist/cli'].map((path) => `package/${path}`);
  execFileSync('tar', ['-cf', 'alone.tar', '--exclude=code-*', ...paths], { cwd: folder });
  return join(folder, 'alone.tar');
});

/** What npm needs to install the packed file without a network, in a cache of its own. */
const offline = (folder: string) => ({
  npm_config_offline: 'true',
  npm_config_cache: join(folder, '.npm'),
  npm_config_update_notifier: 'false',
});

/** A folder with the example, and an `npm` that fails: without a package, nothing is asked of a registry. */
function workplace(): { readonly folder: string; readonly env: Record<string, string>; readonly remove: () => void } {
  const { folder, remove } = folderWith({ 'bin/npm': '#!/bin/sh\necho "$@" >> "$ASKED"\nexit 1\n' });
  chmodSync(join(folder, 'bin/npm'), 0o755);
  cpSync(join(root, example), join(folder, 'plans'), { recursive: true });
  return {
    folder,
    remove,
    env: { PATH: `${join(folder, 'bin')}:${process.env['PATH']}`, HOME: folder, LANG: 'C', ASKED: join(folder, 'asked') },
  };
}
const shell = (script: string, cwd: string, env: Record<string, string>) =>
  spawnSync('sh', ['-e', '-c', script], { cwd, env, encoding: 'utf8' });

test('the single-file build is self-contained and prints the same output as the package', () => {
  const { folder, remove } = folderWith({});
  const single = join(folder, 'premortem.mjs');
  copyFileSync(join(root, 'dist/premortem.mjs'), single);
  for (const args of [['--version'], ['lint', '-f', 'html', example], ['schema', 'plan'], ['frobnicate']])
    assert.equal(premortem(args, { script: single }), premortem(args), args.join(' '));
  assert.equal(readdirSync(folder), ['premortem.mjs']);
  remove();
});

withBash('the GitHub action installs the package that its input names', () => {
  const { folder, remove } = workplace();
  const { status, stdout, stderr } = runStep('premortem', folder, { paths: 'plans', package: packed() }, { ...offline(folder) });
  assert.is(status, 1, stderr);
  assert.match(stdout, /^::error file=plans\/plan\.yaml,line=14,/m);
  remove();
});

test('every notice is a whole licence, also those of yoga-layout and the embedded schemas', () => {
  const notices = readFileSync(join(root, 'dist/LICENCES.txt'), 'utf8').split('\n\n----\n\n');
  for (const notice of notices) assert.match(notice, /as\s+is/i, notice.slice(0, 80));
  assert.ok(notices.some((notice) => /^yoga-layout [^]*Copyright[^]*Permission is hereby granted/.test(notice)));
  assert.ok(notices.some((notice) => /schemas of Kubernetes.*Argo CD.*Flux[^]*Apache License/.test(notice)));
});

test('npm pack prints only the name of the tarball', () => {
  assert.is(packing().stdout, `premortem-${manifest.version}.tgz\n`);
});

test("the pre-commit hook runs premortem from its clone in the user's repository", () => {
  const [hook] = load(text('.pre-commit-hooks.yaml')) as { entry: string; language: string; files: string; pass_filenames: boolean }[];
  const [command, ...args] = hook!.entry.split(' ');
  assert.equal([hook!.language, hook!.pass_filenames], ['script', false]);
  const { folder, remove } = workplace();
  repository(folder);
  const { status, stdout } = spawnSync(join(root, command!), args, { cwd: folder, encoding: 'utf8' });
  assert.is(status, 1);
  assert.match(stdout, /DO NOT START/);
  remove();
  for (const file of ['plans/plan.yaml', 'nodes.json', 'bigip.conf']) assert.match(file, new RegExp(hook!.files));
});

test('the pre-commit hook takes a file whose name begins with a dash', () => {
  const { folder, remove } = folderWith({
    '-patch.sh': '#!/bin/sh\nkubectl drain worker-1 --ignore-daemonsets --timeout=600\nssh worker-1 sudo reboot\n',
  });
  const args = ['lint', '--only-runbooks', '--assume-cluster', '-patch.sh'];
  const { status, stdout } = spawnSync(join(root, 'src/tooling/pre-commit.mjs'), args, { cwd: folder, encoding: 'utf8' });
  remove();
  assert.is(status, 1);
  assert.match(stdout, /plan\/invalid-command/);
});

test('the package contains the files that its commands need, but not the single-file build', () => {
  const inside = spawnSync('tar', ['-tzf', packing().tarball], { encoding: 'utf8' })
    .stdout.split('\n')
    .map((path) => path.replace('package/', ''));
  for (const path of ['dist/cli.cjs', 'dist/cli/run.cjs', 'dist/cli/format-html.cjs', 'dist/library.mjs', 'LICENSE'])
    assert.ok(inside.includes(path), path);
  assert.not.ok(inside.includes('dist/premortem.mjs'));
});

requiresPrograms(
  test,
  'sh',
  'npx',
)('the GitLab job writes every report that it declares as an artifact', () => {
  const [spec, { premortem: job }] = loadAll(text('.gitlab/ci/premortem.yml')) as [
    { spec: { inputs: Record<string, { default: string }> } },
    {
      premortem: {
        script: string[];
        variables: Record<string, string>;
        artifacts: { when: string; paths: string[]; reports: Record<string, string> };
      };
    },
  ];
  const { folder, env, remove } = workplace();
  const inputs = {
    ...Object.fromEntries(Object.entries(spec.spec.inputs).map(([name, one]) => [name, one.default])),
    paths: 'plans',
    package: packed(),
  };
  const variables = Object.fromEntries(
    Object.entries(job.variables).map(([name, value]) => [
      name,
      String(value).replace(/\$\[\[ inputs\.([\w-]+) \]\]/, (_, input: string) => inputs[input as 'paths']),
    ]),
  );
  const carriedOut = (more: Record<string, string> = {}) =>
    shell(job.script.join('\n'), folder, { ...env, ...variables, ...offline(folder), PATH: process.env['PATH']!, ...more });
  const { status, stdout, stderr } = carriedOut();
  assert.is(status, 1, stderr);
  assert.match(stdout, /DO NOT START/);
  assert.is(job.artifacts.when, 'always');
  for (const name of [...job.artifacts.paths, ...Object.values(job.artifacts.reports)]) assert.ok(existsSync(join(folder, name)), name);

  repository(folder);
  // These runs have premortem on the PATH, as in its image, which saves the calls of npm.
  symlinkSync(entry, join(folder, 'bin/premortem'));
  const request = { CI_MERGE_REQUEST_DIFF_BASE_SHA: git(folder, 'rev-parse', 'HEAD').trim(), PREMORTEM_PACKAGE: '', PATH: env['PATH']! };
  assert.is(carriedOut(request).status, 0, 'what a merge request does not touch does not fail it');
  assert.not.equal(JSON.parse(readFileSync(join(folder, 'gl-code-quality-report.json'), 'utf8')), [], 'and stands in its code quality');
  put(folder, { 'premortem.yaml': 'disable: [outage/*]\n', 'plans/plan.yaml': `# again\n${text(`${example}/plan.yaml`)}` });
  const lowered = carriedOut(request);
  assert.is(lowered.status, 1, lowered.stderr);
  assert.match(lowered.stdout, /suppression\/grown/);
  remove();
});

const FILE_OF_IMAGE = text('Dockerfile');

test('the Dockerfile copies only existing paths and runs as user 65534', () => {
  const steps = FILE_OF_IMAGE.replace(/\\\n/g, ' ')
    .split('\n')
    .filter((line) => /^[A-Z]+ /.test(line));
  for (const step of steps.filter((line) => /^COPY (?!--from)/.test(line)))
    for (const source of step.split(' ').slice(1, -1)) assert.ok(existsSync(join(root, source)), source);
  for (const step of steps.filter((line) => line.startsWith('COPY --from=build /premortem/')))
    assert.ok(existsSync(join(root, step.split(' ')[2]!.replace('/premortem/', ''))), step);
  assert.ok(steps.includes('USER 65534:65534'));
  assert.ok(steps.findLastIndex((line) => line.startsWith('USER ')) > steps.findLastIndex((line) => line.startsWith('RUN ')));
  const ignored = text('.dockerignore').split('\n');
  for (const kept of ['src', 'rules', 'versions', 'examples', 'package.json']) assert.not.ok(ignored.includes(kept));
});

/** The last stage of the Dockerfile without a registry: the files that it copies, in a folder with the C library of this machine. */
function image(): { readonly root: string; readonly command: readonly string[]; readonly remove: () => void } {
  const { folder, remove } = folderWith({});
  const last = FILE_OF_IMAGE.slice(FILE_OF_IMAGE.lastIndexOf('\nFROM ')).replace(/\\\n/g, ' ').split('\n');
  const put = (from: string, to: string) => {
    mkdirSync(dirname(join(folder, to)), { recursive: true });
    cpSync(from, join(folder, to), { recursive: true, dereference: true });
  };
  for (const line of last.filter((one) => one.startsWith('COPY '))) {
    const [target, ...sources] = line
      .split(' ')
      .filter((word) => word !== 'COPY' && !word.startsWith('--from='))
      .toReversed();
    for (const source of sources) {
      const here = source === '/usr/local/bin/node' ? process.execPath : join(root, source.replace(/^\/premortem\//, ''));
      put(here, target!.endsWith('/') ? target! + basename(source) : target!);
    }
  }
  // What the base image brings. Some builds of Node have libraries of their own.
  const { stdout } = spawnSync('ldd', [process.execPath], { encoding: 'utf8' });
  for (const [library] of stdout.matchAll(/\/\S+/g))
    put(library, library.startsWith(`${dirname(process.execPath)}/../`) ? join('/usr/local/lib', basename(library)) : library);
  mkdirSync(join(folder, 'work'));
  spawnSync('chmod', ['-R', 'a+rX,go-w', folder]);
  const words = (name: string) => JSON.parse(last.find((line) => line.startsWith(`${name} `))!.slice(name.length + 1)) as string[];
  return { root: folder, command: [...words('ENTRYPOINT'), ...words('CMD')], remove };
}

const canEnter = process.getuid?.() === 0 && spawnSync('unshare', ['--mount', '--net', '--pid', '--fork', 'true']).status === 0;
const inside = requires(test, 'root and unshare (util-linux)', canEnter);
inside('the files of the image run as user 65534 with a read-only root file system and no network', () => {
  const { root: made, command, remove } = image();
  try {
    const { status, stdout, stderr } = spawnSync(
      'unshare',
      [
        ...['--mount', '--net', '--pid', '--fork', 'sh', '-euc'],
        `mount --bind "$ROOT" "$ROOT"
mount --bind "$WORK" "$ROOT/work"
mount -o remount,bind,ro "$ROOT/work"
mount -o remount,bind,ro "$ROOT"
! touch "$ROOT/written" 2>/dev/null
exec env -i PATH=/usr/bin:/bin:/usr/local/bin LD_LIBRARY_PATH=/usr/local/lib LANG=C setpriv --no-new-privs unshare --root "$ROOT" --wd /work --setgid 65534 --setuid 65534 "$@"`,
        'sh',
        ...command,
      ],
      { env: { PATH: process.env['PATH'], ROOT: made, WORK: join(root, example) }, encoding: 'utf8' },
    );
    assert.equal({ status, stdout, stderr }, premortem(['lint'], { cwd: join(root, example) }));
  } finally {
    remove();
  }
});

test.run();
