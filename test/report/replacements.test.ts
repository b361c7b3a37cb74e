import * as fc from 'fast-check';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { replacementsOf } from '../../src/report/findings/replacements.js';
import { propertyTests } from '../property.js';

const test = suite('a change as replacements');

const texts = fc.array(fc.constantFrom('a', 'b', '😀', '\n', '\n', '\r\n'), { maxLength: 12 }).map((parts) => parts.join(''));

propertyTests(test)('the text model of an editor makes the new text of the old one', ({ forAll }) =>
  forAll(fc.tuple(texts, texts), { seed: 135, cases: 1000 }, ([before, after], checked) => {
    const edits = replacementsOf({ file: 'a', before, after }).map(({ location: at, text }) => ({
      range: { start: { line: at.line - 1, character: at.column - 1 }, end: { line: at.endLine - 1, character: at.endColumn - 1 } },
      newText: text,
    }));
    assert.is(TextDocument.applyEdits(TextDocument.create('a', '', 0, before), edits), after);
    checked();
  }),
);

test.run();
