/** Path handling, bundled with Node's Windows path rules, because no test runs on Windows itself. */
import { readFileSync } from 'node:fs';
import { build } from 'esbuild';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type * as Files from '../../src/project/discovery/files.js';
import type * as Ignore from '../../src/project/discovery/git-ignore.js';
import type * as Glob from '../../src/project/discovery/glob.js';
import type * as Layers from '../../src/project/config/layers.js';
import type * as Uri from '../../src/report/text/uri.js';
import { folderWith, INVENTORY, PLAN, premortem, root } from './premortem.js';

const test = suite('cli: windows');

type PathModules = typeof Files & typeof Ignore & typeof Glob & typeof Layers & typeof Uri;

/** Our modules with `node:path` as it is there. */
async function onWindows(): Promise<PathModules> {
  const modules = [
    'project/discovery/files',
    'project/discovery/git-ignore',
    'project/discovery/glob',
    'project/config/layers',
    'report/text/uri',
  ];
  const { outputFiles } = await build({
    stdin: { contents: modules.map((name) => `export * from './src/${name}.ts';`).join('\n'), resolveDir: root, loader: 'ts' },
    bundle: true,
    write: false,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    plugins: [
      {
        name: 'windows',
        setup(bundle) {
          bundle.onResolve({ filter: /^node:path$/ }, () => ({ path: 'path', namespace: 'windows' }));
          bundle.onLoad({ filter: /.*/, namespace: 'windows' }, () => ({
            contents:
              "import { win32 } from 'path'; export const { basename, dirname, isAbsolute, join, normalize, parse, relative, resolve, sep, posix } = win32;",
            loader: 'js',
          }));
        },
      },
    ],
  });
  return (await import(`data:text/javascript;base64,${Buffer.from(outputFiles[0]!.contents).toString('base64')}`)) as PathModules;
}

test('Windows paths are normalized to forward slashes', async () => {
  const { normalizePath: tidy, resolveBeside, splitGlob: taken, uriOf, levelOf, isIgnored } = await onWindows();
  assert.is(tidy('clusters\\prod\\..\\test\\inventory.yaml'), 'clusters/test/inventory.yaml');
  assert.is(tidy('.\\plan.yaml'), 'plan.yaml');
  assert.is(tidy('C:\\plans\\plan.yaml'), 'C:/plans/plan.yaml');
  assert.is(tidy(resolveBeside('team/premortem.yaml', '..\\base.yaml')), 'base.yaml');
  assert.is(tidy(resolveBeside('team/premortem.yaml', 'D:\\base.yaml')), 'D:/base.yaml');
  assert.equal(taken('clusters\\*\\inventory.yaml'), { base: '', parts: ['clusters', '*', 'inventory.yaml'] });
  assert.equal(taken('C:\\work\\*.yaml'), { base: 'C:/', parts: ['work', '*.yaml'] });
  assert.is(uriOf(tidy('C:\\a b\\p.yaml')), 'file:///C%3A/a%20b/p.yaml');
  const ignores = [levelOf('C:\\repo', ['build/', '/dumps/*.json'])];
  assert.is(isIgnored(ignores, 'C:\\repo\\a\\build', true), true);
  assert.is(isIgnored(ignores, 'C:\\repo\\dumps\\nodes.json', false), true);
  assert.is(isIgnored(ignores, 'C:\\repo\\a\\dumps\\nodes.json', false), false);
});

test('path handling code does not detect absolute paths by a leading slash', () => {
  const source = (name: string) => readFileSync(`${root}/src/project/${name}.ts`, 'utf8');
  for (const name of [
    'discovery/files',
    'discovery/discover',
    'changes/affected-inputs',
    'discovery/glob',
    'config/layers',
    'config/settings',
    'discovery/drills',
  ])
    assert.not.match(source(name), /startsWith\('\/'\)/, name);
});

test('CRLF line endings give the same findings, locations and suppressions as LF', () => {
  const plan = PLAN.replace('{ duration: 1h }', '{ duration: 10s } # premortem-ignore: input/window -- nominal');
  const files = { 'inventory.yaml': INVENTORY, 'plan.yaml': plan, 'premortem.yaml': 'disable: [etcd/no-snapshot]\n' };
  const lint = (change: (text: string) => string) => {
    const { folder, remove } = folderWith(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, change(text)])));
    const { stdout } = premortem(['lint', '-f', 'json', '--today', '2026-11-24'], { cwd: folder });
    remove();
    return stdout;
  };
  const unix = lint((text) => text);
  assert.is(
    lint((text) => text.replaceAll('\n', '\r\n')),
    unix,
  );
  assert.is(JSON.parse(unix).suppressed.length, 1);
});

test.run();
