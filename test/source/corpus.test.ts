/** Every real-world file of the corpus is parsed without a crash, and its values have positions. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { token } from '../../src/model/place.js';
import { locationOf } from '../../src/source/location.js';
import { type Opened, openText } from '../../src/source/open.js';
import { corpusFolder, corpusTests, hasCorpus } from '../corpus.js';
import { long } from '../long.js';

const corpus = suite('source: the corpus');

/** Checks that the text at each scalar's place is what its value was made of, as far as that shows. */
function places({ source, documents }: Opened): number {
  let scalars = 0;
  const walk = (value: unknown, pointer: string): void => {
    if (value !== null && typeof value === 'object') {
      for (const [key, item] of Object.entries(value)) walk(item, `${pointer}/${token(key)}`);
      return;
    }
    scalars++;
    const raw = source.raw(pointer);
    const { start, end } = source.locate(pointer);
    if (raw === undefined) assert.is(value, null, `${source.file} ${pointer}`);
    else if (typeof value === 'number' || typeof value === 'boolean')
      assert.is(JSON.parse(raw.toLowerCase()), value, `${source.file} ${pointer}`);
    else if (typeof value === 'string' && /^[\w./-]+$/.test(value) && !/\n/.test(raw))
      assert.is(source.text.slice(start, end).replace(/^["'](.*)["']$/, '$1'), value, `${source.file} ${pointer}`);
  };
  for (const [index, document] of documents.entries()) walk(document, `/${index}`);
  return scalars;
}

const withCorpus = corpusTests(corpus);
const files = (hasCorpus ? readdirSync(corpusFolder, { recursive: true, encoding: 'utf8', withFileTypes: true }) : [])
  .filter((entry) => entry.isFile() && !entry.name.endsWith('.md'))
  .map((entry) => join(entry.parentPath, entry.name))
  .sort();

withCorpus('the corpus has more than 100 files', () => assert.ok(files.length > 100, `${files.length} files`));

long(withCorpus)('every corpus file gives documents or a located problem', () => {
  for (const file of files) {
    const opened = openText(file, readFileSync(file, 'utf8'));
    assert.ok(opened.documents.length > 0 || opened.problems.length > 0, file);
    for (const { span } of opened.problems) assert.ok(locationOf(opened.source, span).line >= 1, file);
    for (const { span } of opened.source.comments()) assert.is(opened.source.text[span.start], '#', file);
  }
});

long(withCorpus)('every YAML and JSON file is parsed, and each scalar is at its reported position', () => {
  let scalars = 0;
  for (const file of files.filter((name) => /(?<!\.tmpl)\.(ya?ml|json)$/.test(name))) {
    const opened = openText(file, readFileSync(file, 'utf8'));
    assert.ok(opened.documents.length > 0, `${file}: ${opened.problems[0]?.message}`);
    scalars += places(opened);
  }
  assert.ok(scalars > 10_000, `${scalars} scalars`);
});

corpus.run();
