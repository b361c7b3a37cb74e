/** The commands, links, code and output in the README and `docs/` match the product. */
import { chmodSync, cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { load, YAML11_SCHEMA } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { COMMANDS } from '../../src/cli/commands.js';
import { collectedResources } from '../../src/input/collect/resources.js';
import { RESULTS } from '../../src/model/decision.js';
import { repository } from '../cli/git.js';
import { folderWith, premortem, root } from '../cli/premortem.js';
import { KUBECTL } from '../input/collect/kubectl.js';

const textOf = (page: string) => readFileSync(join(root, page), 'utf8');
const pages = ['README.md', ...readdirSync(join(root, 'docs')).map((name) => `docs/${name}`)];
const readme = suite('README and docs');

/** The code blocks of a page, in order. */
const blocksOf = (page: string) =>
  [...textOf(page).matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)].map(([, language, code]) => ({ language, code: code! }));
const blocks = blocksOf('README.md');

readme('the README begins with the build and test commands that CI runs', () => {
  const [first, second = ''] = blocks[0]!.code.trim().split('\n');
  assert.is(first, 'npm ci && npm run build && node dist/cli.cjs lint examples/master-reboot');
  assert.is(second, 'npm ci && npm test');
  assert.ok(readFileSync(join(root, '.ci/run'), 'utf8').includes(second), '.ci/run calls the second');
});

/** Compares a block of the README with what was printed. UPDATE_GOLDEN=1 updates it. */
function assertShown(index: number, printed: string) {
  const shown = blocks[index]!.code;
  if (process.env.UPDATE_GOLDEN !== '1') assert.fixture(shown, printed);
  else
    writeFileSync(
      join(root, 'README.md'),
      textOf('README.md').replace(`\n\`\`\`\n${shown}\`\`\``, () => `\n\`\`\`\n${printed}\`\`\``),
    );
}

/** Calls back with an empty folder, and an environment whose kubectl serves examples/shop. */
function withShop(use: (folder: string, env: { PATH: string }) => void) {
  const { items } = load(textOf('examples/shop/cluster.yaml'), { schema: YAML11_SCHEMA });
  const lists = collectedResources().map(({ name, kind, group }) => [
    name,
    JSON.stringify({ items: items.filter((item) => item.kind === kind && item.apiVersion.replace(/\/?v1$/, '') === group) }),
  ]);
  const bin = folderWith({
    // The gate asks for several resources at once.
    kubectl: KUBECTL.replace('  get*)', '  get*,*) key=all ;;\n  get*)'),
    all: JSON.stringify({ items }),
    version: '{"serverVersion":{"gitVersion":"v1.34.3"}}',
    config: 'https://shop.invalid',
    metrics: 'apiserver_request_total 1\n',
    ...Object.fromEntries(items.filter(({ kind }) => kind === 'Node').map(({ metadata }) => [metadata.name, '{"kubeletconfig":{}}'])),
    ...Object.fromEntries(lists),
  });
  const { folder, remove } = folderWith({});
  try {
    chmodSync(join(bin.folder, 'kubectl'), 0o755);
    use(folder, { PATH: `${bin.folder}:${process.env.PATH}` });
  } finally {
    bin.remove();
    remove();
  }
}

readme('the README shows what collect, drainable and waves print for examples/shop', () =>
  withShop((folder, env) => {
    const collected = premortem(['collect'], { cwd: folder, env, alone: true });
    assert.is(collected.status, 0, collected.stderr);
    const answers = ['drainable', 'waves'].map((command) => {
      const { stdout } = premortem([command], { cwd: folder });
      assert.fixture(premortem([command, 'examples/shop']).stdout, stdout);
      return `$ premortem ${command}\n${stdout}`;
    });
    assertShown(1, [`$ premortem collect\n${collected.stderr}`, ...answers].join('\n'));
  }),
);

/** The exit status of each command, in the order of the README, and a part of its output. */
const OUTCOMES = [
  ['collect', 0, 'wrote snapshot.json'],
  ['drainable', 0, '8 of 11 nodes'],
  ['waves', 1, 'Left out: worker-5'],
  ['drainable', 0, /^worker-1\b.*safe/m],
  ['fix', 1, 'No patch was found'],
  ['waves', 1, /^#!.*apt-get -y upgrade/s],
  ['upgradable', 0, 'NO KNOWN BLOCKER'],
  ['waves', 1, 'upgrade to'],
  ['lint', 1, 'DO NOT START'],
  ['lint', 1, 'reboot-control-plane.sh'],
  ['fix', 0, /^\+\+\+ .*plan.yaml/m],
  ['review', 0, 'outage/dns-resolution'],
  ['impact', 0, 'shop/frontend'],
  ['gate', 0, /^PASSED/m],
  ['diff', 0, 'No finding has changed'],
  ['review', 0, '8 of 11 nodes'],
] as const;

readme('every command of the README runs on the example that it names', () =>
  withShop((folder, env) => {
    const lines = [...textOf('README.md').matchAll(/`premortem ([^`]+)`|^\$ premortem (.+)|^premortem (.+?) +#/gm)];
    const commands = lines.map((match) =>
      [
        ...match
          .slice(1)
          .join('')
          .matchAll(/'([^']*)'|\S+/g),
      ].map(([word, quoted]) => quoted ?? word),
    );
    assert.equal(
      commands.map(([name]) => name),
      OUTCOMES.map(([name]) => name),
    );
    const gitops = join(folder, '.gitops-example');
    cpSync(join(root, 'examples/gitops'), gitops, { recursive: true });
    repository(gitops);
    const wrong = commands.flatMap((args, index) => {
      const [name, status, part] = OUTCOMES[index];
      const cwd = name === 'diff' ? gitops : args.some((word) => word.startsWith('examples/')) ? root : folder;
      // The test has no terminal, and its cluster needs no time to settle.
      const more = { review: ['--plain'], gate: ['--settle', '0s'] }[name] ?? [];
      const result = premortem([...args, ...more], { cwd, env, input: 'quit\n' });
      const output = result.stdout + result.stderr;
      return result.status === status && output.match(part) ? [] : `${args.join(' ')}: status ${result.status}: ${output.slice(-400)}`;
    });
    assert.equal(wrong, []);
  }),
);

readme("the README shows the incident's actual first finding and verdict", () => {
  const lines = premortem(['lint', 'examples/master-reboot']).stdout.split('\n');
  const first = lines.findIndex((line) => line.startsWith('error'));
  assertShown(
    2,
    `${lines.slice(first, lines.indexOf('', first)).join('\n')}\n\n...\n\n${lines.slice(lines.lastIndexOf('', -2) + 1).join('\n')}`,
  );
});

readme('the README names every command, and none that does not exist', () => {
  const named = [...textOf('docs/reference/commands.md').matchAll(/^\| `premortem (\w+)/gm)].map((match) => match[1]!);
  assert.equal(
    named,
    COMMANDS.map(({ name }) => name),
  );
  for (const { code } of pages.flatMap(blocksOf))
    for (const [, command] of code.matchAll(/^premortem (\w+)/gm))
      assert.ok(
        COMMANDS.some(({ name }) => name === command),
        command,
      );
});

/** The links of a page to files of the repository. */
const linksOf = (page: string) =>
  [...textOf(page).matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]+))?\)/g)].map(([, path, anchor]) => ({
    file: path ? join(dirname(page), path) : page,
    anchor,
  }));

/** The anchors that GitHub gives the headings of a page. */
const anchorsOf = (page: string) =>
  [
    ...textOf(page)
      .replaceAll(/^```[\s\S]*?^```$/gm, '')
      .matchAll(/^#+ (.+)/gm),
  ].map(([, title]) =>
    title!
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

const filesIn = (folder: string, ending: string) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(ending))
    .map((name) => join(folder, name));

readme('the README links to every page', () => {
  const linked = linksOf('README.md').map(({ file }) => file);
  for (const page of pages.slice(1)) assert.ok(linked.includes(page), page);
});

readme('all links and anchors resolve', () => {
  const others = ['CONTRIBUTING.md', 'SECURITY.md', 'CHANGELOG.md', 'rules/README.md', ...filesIn('examples', 'README.md')];
  const broken = [...pages, ...others].flatMap((page) =>
    linksOf(page)
      .filter(({ file, anchor }) => !existsSync(join(root, file)) || (anchor !== undefined && !anchorsOf(file).includes(anchor)))
      .map(({ file, anchor = '' }) => `${page}: ${file}#${anchor}`),
  );
  assert.equal(broken, []);
});

readme('the pages that messages and comments name exist', () => {
  const named = filesIn('src', '.ts').flatMap((file) => textOf(file).match(/(?<=\b(?:[Ss]ee|in|from) )docs\/[a-z-]+\.md/g) ?? []);
  assert.ok(named.includes('docs/reference/snapshots.md'));
  for (const page of named) assert.ok(pages.includes(page), page);
});

readme('the glossary has the verdicts of every command', () => {
  const glossary = textOf('docs/reference/verdicts.md');
  for (const result of RESULTS) assert.ok(glossary.includes(`\`${result}\``), result);
  for (const file of [
    'report/sections/verdict',
    'report/simulation/card-text',
    'report/maintenance/waves',
    'report/compare/verdict',
    'maintenance/gate/output/text',
    'maintenance/gate/watch/view',
    'maintenance/fix/summary',
  ]) {
    const verdicts =
      textOf(`src/${file}.ts`)
        .replaceAll(/head: '\w+'/g, '')
        .match(/(?<=(?:[=?:]|return)\s+['`]|\[`|return \[')[A-Z]{2,}(?: [A-Z]+\b)*/g) ?? [];
    assert.ok(verdicts.length > 0, file);
    for (const verdict of verdicts) assert.ok(glossary.includes(verdict.replace(/ IN$/, '')), `${file}: ${verdict}`);
  }
});

readme('the example in docs/reference/commands.md runs', () => {
  const { folder, remove } = folderWith({ 'package.json': '{}' });
  const code = blocksOf('docs/reference/commands.md')
    .find(({ language, code }) => language === 'js' && code.includes('check('))!
    .code.replace("'premortem'", JSON.stringify(join(root, 'dist/library.mjs')));
  writeFileSync(join(folder, 'use.mjs'), code);
  const example = join(root, 'examples/master-reboot');
  const { status, stdout, stderr } = premortem([], { cwd: example, script: join(folder, 'use.mjs') });
  remove();
  assert.is(status, 0, stderr);
  assert.match(stdout, /^\d+ error .+/m);
});

readme.run();
