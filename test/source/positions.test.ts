/** The parsers find the positions at which a generator of random texts wrote each value. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseJson } from '../../src/source/json/parse.js';
import { locationOf } from '../../src/source/location.js';
import { type Parsed, parseYaml } from '../../src/source/yaml/parse.js';
import { propertyTests } from '../property.js';
import { type Written, writeJson, writeYaml } from './writer.js';

const positions = suite('source: positions in random texts');
const property = propertyTests(positions);

function agree(seed: number, written: Written, parsed: Parsed): number {
  const { source, documents, problems } = parsed;
  const context = `seed ${seed}\n${JSON.stringify(written.text)}`;
  assert.equal(problems, [], context);
  assert.equal(documents, written.documents, context);
  let checked = 0;
  for (const [where, key] of [
    [written.values, false],
    [written.keys, true],
  ] as const) {
    for (const [pointer, span] of where) {
      assert.equal(source.locate(pointer, key), span, `${key ? 'key' : 'value'} of ${pointer}: ${context}`);
      const { line, column, endLine, endColumn } = locationOf(source, span);
      assert.is(offset(written.text, line, column), span.start, context);
      assert.is(offset(written.text, endLine, endColumn), span.end, context);
      checked++;
    }
  }
  return checked;
}

/** The slow and obvious way back from line and column. */
function offset(text: string, line: number, column: number): number {
  const lines = text.split('\n').slice(0, line - 1);
  const before = lines.reduce((sum, { length }) => sum + length + 1, 0);
  return before + column - 1;
}

property('locates every value, key and comment in random YAML', ({ forSeeds }) => {
  let places = 0;
  forSeeds({ seed: 1, cases: 250, minChecked: 200 }, (seed, checked) => {
    const written = writeYaml(seed);
    const parsed = parseYaml('f', written.text);
    const found = agree(seed, written, parsed);
    const comments = parsed.source.comments();
    assert.equal(
      comments.map(({ text }) => text.trim()),
      written.comments.map((text) => text.trim()),
      `seed ${seed}\n${JSON.stringify(written.text)}`,
    );
    for (const { span, text } of comments) assert.is(written.text.slice(span.start, span.end).trimEnd(), `#${text}`);
    places += found;
    if (found > 0) checked();
  });
  assert.ok(places > 5_000, `${places} places`);
});

property('locates every value and key in random JSON', ({ forSeeds }) => {
  let places = 0;
  forSeeds({ seed: 1, cases: 250, minChecked: 200 }, (seed, checked) => {
    const written = writeJson(seed);
    const found = agree(seed, written, parseJson('f', written.text));
    places += found;
    if (found > 0) checked();
  });
  assert.ok(places > 5_000, `${places} places`);
});

positions.run();
