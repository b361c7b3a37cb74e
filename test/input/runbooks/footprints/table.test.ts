import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import '../../../../src/plugins/registry/all.js';
import { matchRow } from '../../../../src/input/runbooks/footprints/row.js';
import { simpleCommands } from '../../../../src/source/shell.js';
import { readFootprintRows } from '../../../../src/tooling/footprint-tables.js';
import { asExample, matchAsExample } from './examples.js';
import { footprintOf } from '../../../../src/input/runbooks/commands/steps.js';

const test = suite('the table of programs');

const coded = Object.entries(load(readFileSync(new URL('coded-programs.yaml', import.meta.url), 'utf8')));

function checkExamples(names: string, { examples }, read) {
  for (const [command, expected] of Object.entries(examples)) {
    const [program, ...args] = simpleCommands(command)[0].words;
    assert.ok(names.split(', ').includes(program), command);
    assert.equal(read(command, args), structuredClone(expected), command);
  }
}

for (const [names, row] of readFootprintRows())
  test(`the examples of ${names}`, () => checkExamples(names, row, (_, args) => matchAsExample(matchRow(row, args))));

for (const [names, row] of coded)
  test(`the examples of ${names}`, () => checkExamples(names, row, (command) => asExample(footprintOf(command))));

test.run();
