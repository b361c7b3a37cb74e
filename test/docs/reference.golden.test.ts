import { readFileSync, writeFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { ACTIONS, GATES } from '../../src/model/plan.js';
import { inventoryReference, planReference } from './reference-pages.js';

const test = suite('reference pages');
const pages = { plan: planReference(), inventory: inventoryReference() };

for (const [name, text] of Object.entries(pages)) {
  test(`the ${name} reference matches the schema`, () => {
    const file = new URL(`../../docs/reference/${name}-format.md`, import.meta.url);
    if (process.env.UPDATE_GOLDEN === '1') writeFileSync(file, text);
    assert.ok(readFileSync(file, 'utf8') === text, 'out of date: run npm run golden');
  });

  test(`every link in the ${name} reference has a heading`, () => {
    for (const [, anchor] of text.matchAll(/\]\(#(\w+)\)/g)) assert.ok(text.toLowerCase().includes(`## ${anchor}\n`), anchor);
  });
}

test('every action and gate is described', () => {
  for (const action of ACTIONS) assert.ok(pages.plan.includes(`[\`${action}\`]`), action);
  for (const gate of GATES) assert.ok(pages.plan.includes(`\n| \`${gate}\` | `), gate);
});

test.run();
