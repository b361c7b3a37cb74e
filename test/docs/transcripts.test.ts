/** Each command that the manual shows with its output prints that output. UPDATE_GOLDEN=1 rewrites the complete outputs. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { entry, root } from '../cli/premortem.js';
import { PAGES, textOf } from './pages.js';
import { countCommands, replay } from './transcript.js';
import { long } from '../long.js';

const test = suite('the output in the manual');

for (const page of PAGES.filter((name) => countCommands(textOf(name)) > 0))
  test(page, () => {
    const { differences, updated } = replay(textOf(page), entry);
    if (process.env.UPDATE_GOLDEN === '1' && updated !== textOf(page)) writeFileSync(join(root, page), updated);
    else assert.is(differences.join('\n'), '');
  });

const guides = PAGES.filter((page) => /^docs\/(?:guides\/|tutorial)/.test(page));

long(test)('the tutorial and the guides work one after another in one shell, and each returns to the folder of the examples', () => {
  const index = textOf('docs/README.md');
  const positionOf = (page: string) => index.indexOf(`(${page.replace('docs/', '')})`);
  const pages = guides.toSorted((a, b) => positionOf(a) - positionOf(b));
  assert.is(pages[0], 'docs/tutorial.md');
  const texts = pages.map((page) => `${textOf(page)}\n<!-- run: : ${page}; test "$PWD" = "$start" -->\n`);
  assert.is(replay(`<!-- run: start=$PWD -->\n${texts.join('')}`, entry).differences.join('\n'), '');
});

test('the tutorial and every guide show at least three commands with their output', () => {
  assert.ok(guides.length > 7);
  assert.equal(
    guides.filter((page) => countCommands(textOf(page)) < 3),
    [],
  );
});

test('a wrong output, a wrong excerpt and a failed preparation are found', () => {
  const session = (text) => `\`\`\`console\n${text}\n\`\`\`\n`;
  const count = (page) => replay(page, entry).differences.length;
  const lines = "$ printf 'a\\nb\\nc\\n'";
  assert.equal([`${lines}\na\nb\nc`, `${lines}\n...\nc`, '$ false\n$ echo $?\n1'].map(session).map(count), [0, 0, 0]);
  assert.equal([session(`${lines}\na\nb`), session(`${lines}\n...\nb`), '<!-- run: false -->'].map(count), [1, 1, 1]);
  assert.is(replay(session('$ echo a\nb'), entry).updated, session('$ echo a\na'));
});

test.run();
