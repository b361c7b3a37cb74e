/** The rows under test, and the footprint that the product gives to a command. */
import '../../../src/plugins/registry/all.js';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { parseCommand } from '../../../src/input/runbooks/commands/parse.js';
import type { Row } from '../../../src/input/runbooks/footprints/row.js';
import { type Footprint, joinFootprints, UNKNOWN_FOOTPRINT } from '../../../src/model/footprint.js';
import { readFootprintRows } from '../../../src/tooling/footprint-tables.js';

export interface Subject {
  readonly programs: readonly string[];
  readonly row: Row;
  readonly examples: readonly string[];
}

const CODED_PROGRAMS = join(import.meta.dirname, '../../input/runbooks/footprints/coded-programs.yaml');

/** An example that acts on a machine has words instead of a footprint, and is never run. */
const withFootprints = (examples: object): string[] =>
  Object.entries(examples).flatMap(([command, expected]) => (typeof expected === 'string' && expected !== 'unknown' ? [] : command));

export function readSubjects(): Subject[] {
  const rows = [...readFootprintRows(), ...Object.entries(load(readFileSync(CODED_PROGRAMS, 'utf8')))];
  const subjects = rows.map(([names, row]) => ({ programs: names.split(', '), row, examples: withFootprints(row.examples) }));
  return subjects.filter(({ examples }) => examples.length > 0);
}

export function footprintOf(command: string): Footprint {
  return joinFootprints(parseCommand(command).calls.map(({ footprint }) => footprint ?? UNKNOWN_FOOTPRINT));
}
