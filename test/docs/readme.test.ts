/** The commands, links and code in the README and `docs/` match the product. `transcripts.test.ts` checks their output. */
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { COMMANDS } from '../../src/cli/commands.js';
import { RESULTS } from '../../src/model/decision.js';
import { folderWith, premortem, root } from '../cli/premortem.js';
import { filesIn, PAGES, textOf } from './pages.js';
import { shopPrograms } from './shop-kubectl.js';
import { long } from '../long.js';

const readme = suite('README and docs');

/** The code blocks of a page, in order. */
const blocksOf = (page: string) =>
  [...textOf(page).matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)].map(([, language, code]) => ({ language, code: code! }));
const blocks = blocksOf('README.md');

readme('the README begins with the build and test commands that CI runs', () => {
  const [first, second = ''] = blocks[0]!.code.trim().split('\n');
  assert.is(first, 'npm ci && npm run build && node dist/cli.cjs lint examples/master-reboot');
  assert.is(second, 'npm ci && npm test');
  assert.ok(textOf('.ci/run').includes(second), '.ci/run calls the second');
});

/** The exit status of each command, and a part of its output. Together they are the way through a maintenance that the README describes. */
const OUTCOMES = [
  ['collect', 0, 'wrote snapshot.json'],
  ['drainable', 1, '8 of 11 nodes'],
  ['waves', 1, 'Left out: worker-5'],
  ['drainable worker-1 --live', 0, /^worker-1\b.*safe/m],
  ['fix snapshot.json', 1, 'No patch was found'],
  ['waves --prepare --run true --reboot --tolerate shop/redis-cart=data-loss --emit shell', 1, /^#!/],
  ['upgradable', 0, 'NO KNOWN BLOCKER'],
  ['waves --to 1.35', 1, 'upgrade to'],
  ['lint examples/master-reboot', 1, 'DO NOT START'],
  ['lint examples/runbooks/shell', 1, 'reboot-control-plane.sh'],
  ['fix examples/master-reboot', 0, /^\+\+\+ .*plan.yaml/m],
  ['review examples/master-reboot --plain', 0, 'outage/dns-resolution'],
  ['impact worker-1 examples/shop', 0, 'shop/frontend'],
  ['gate worker-1 --since snapshot.json --settle 0s', 0, /^PASSED/m],
  ['review --plain', 0, '8 of 11 nodes'],
] as const;

long(readme)('a snapshot in the current folder is all that the commands need', () => {
  const bin = shopPrograms();
  const { folder, remove } = folderWith({});
  try {
    const env = { PATH: `${bin.folder}:${process.env.PATH}` };
    const wrong = OUTCOMES.flatMap(([command, status, part]) => {
      const result = premortem(command.split(' '), { cwd: command.includes('examples/') ? root : folder, env, input: 'quit\n' });
      const output = result.stdout + result.stderr;
      return result.status === status && output.match(part) ? [] : `${command}: status ${result.status}: ${output.slice(-400)}`;
    });
    assert.equal(wrong, []);
    for (const command of ['drainable', 'waves'])
      assert.fixture(
        premortem([command], { cwd: folder }).stdout,
        premortem([command, 'examples/shop']).stdout.replace(' examples/shop', ''),
      );
  } finally {
    bin.remove();
    remove();
  }
});

readme('the reference names every command, and no page names one that does not exist', () => {
  const named = [...textOf('docs/reference/commands.md').matchAll(/^\| `premortem (\w+)/gm)].map((match) => match[1]!);
  assert.equal(
    named,
    COMMANDS.map(({ name }) => name),
  );
  for (const { code } of PAGES.flatMap(blocksOf))
    for (const [, command] of code.matchAll(/^(?:\$ )?premortem (\w+)/gm))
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

readme('the index links to every other page', () => {
  const linked = ['README.md', 'docs/README.md', ...linksOf('docs/README.md').map(({ file }) => file)];
  assert.equal(
    PAGES.filter((page) => !linked.includes(page)),
    [],
  );
});

readme('all links and anchors resolve', () => {
  const others = ['CONTRIBUTING.md', 'SECURITY.md', 'CHANGELOG.md', 'rules/README.md', ...filesIn('examples', 'README.md')];
  const broken = [...PAGES, ...others].flatMap((page) =>
    linksOf(page)
      .filter(({ file, anchor }) => !existsSync(join(root, file)) || (anchor !== undefined && !anchorsOf(file).includes(anchor)))
      .map(({ file, anchor = '' }) => `${page}: ${file}#${anchor}`),
  );
  assert.equal(broken, []);
});

readme('the pages that messages and comments name exist', () => {
  const named = filesIn('src', '.ts').flatMap((file) => textOf(file).match(/(?<=\b(?:[Ss]ee|in|from) )docs\/[a-z/-]+\.md/g) ?? []);
  assert.ok(named.includes('docs/reference/snapshots.md'));
  for (const page of named) assert.ok(PAGES.includes(page), page);
});

readme('the glossary has the verdicts of every command', () => {
  const glossary = textOf('docs/reference/verdicts.md');
  for (const result of RESULTS) assert.ok(glossary.includes(`\`${result}\``), result);
  for (const file of [
    'model/verdict',
    'report/simulation/card-text',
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
