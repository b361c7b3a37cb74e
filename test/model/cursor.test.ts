import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { cursorOf, texts } from '../../src/model/cursor.js';
import { worded } from '../../src/model/wording.js';

const test = suite('cursor');

function remarkOn(item) {
  const remarks = [];
  texts(cursorOf({ args: [item] }, { file: 'a.yaml', pointer: '', remarks: { add: (remark) => remarks.push(remark) } }), 'args');
  return worded(remarks[0].message);
}

test('an invalid null is called null, and keeps its released identity', () => {
  assert.equal(remarkOn(null), { ...remarkOn({}), message: 'args should be text, not null: treated as unknown' });
});

test.run();
