/**
 * `check` and every reporter must handle any input. Examples and rule cases are mutated as text and as values, from a fixed seed so that
 * failures are reproducible.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { parseInput } from '../../src/input/read/parse.js';
import { reporters } from '../report/formats.js';
import { locator } from '../../src/source/location.js';
import { propertyTests, randomIntegers } from '../property.js';
import { catalogueRules as rules } from '../engine/judge/rules.js';

const root = fileURLToPath(new URL('../..', import.meta.url));
const names = readdirSync(join(root, 'rules'), { recursive: true, encoding: 'utf8' }).map((name) => name.split(sep).join('/'));
const example = ['inventory.yaml', 'plan.yaml'].map((name) => readFileSync(join(root, 'examples/master-reboot', name), 'utf8'));
/** Each an inventory and a plan in one text. */
const seeds = [
  `${example[0]}---\n${example[1]!.replace(/^ {2}inventory: .*\n/m, '')}`,
  ...names.filter((name) => /\/bad[-\w]*\.yaml$/.test(name)).map((name) => readFileSync(join(root, 'rules', name), 'utf8')),
];

const VALUES: readonly unknown[] = [
  null,
  '',
  0,
  -1,
  1.5,
  1e300,
  Number.MAX_SAFE_INTEGER,
  true,
  false,
  [],
  {},
  [null],
  [[]],
  { '': '' },
  '0s',
  '-5m',
  '9999999h',
  '1.30',
  'v1.18',
  'v1.999.0',
  'coredns',
  'master-1',
  'master-1-1',
  '__proto__',
  'constructor',
  '\u0000\u001b[31m',
  '\ud800',
  'x'.repeat(5000),
  '100%',
  '-1%',
  '*',
  '2026-02-30T25:61:00Z',
  { least: '5m', likely: '1m', most: '0s' },
  ['master-1', 'master-1'],
];

const WORDS = [
  'null',
  '-1',
  '1e999',
  '.nan',
  '.inf',
  '[]',
  '{}',
  '""',
  '*x',
  '&x',
  '!!binary x',
  '<<',
  '? ',
  '- ',
  '|',
  '>',
  '#',
  '{{',
  '\t',
  '\0',
  '99999999h',
  '&a [*a]',
];

function mutateText(text: string, pick: (below: number) => number): string {
  const lines = text.split('\n');
  for (let times = 1 + pick(3); times > 0; times--) {
    const [at, other] = [pick(lines.length), pick(lines.length)];
    const line = lines[at]!;
    const cut = pick(line.length + 1);
    const word = WORDS[pick(WORDS.length)]!;
    switch (pick(8)) {
      case 0:
        lines.splice(at, 1);
        break;
      case 1:
        lines.splice(other, 0, line);
        break;
      case 2:
        lines[at] = lines[other]!;
        break;
      case 3:
        lines[at] = line.replace(/: .*/, `: ${word}`);
        break;
      case 4:
        lines[at] = line.slice(0, cut) + word + line.slice(cut);
        break;
      case 5:
        lines[at] = ' '.repeat(pick(4)) + line;
        break;
      case 6:
        lines[at] = line.slice(cut);
        break;
      default:
        lines.length = at + 1;
    }
    if (lines.length === 0) lines.push('');
  }
  return lines.join('\n');
}

/** One value of a document exchanged for another, or for one that stands elsewhere in it; its key left out, or given twice under another name. */
function mutateValue(documents: readonly unknown[], pick: (below: number) => number): unknown[] {
  const copy = structuredClone(documents) as unknown[];
  const spots: { owner: Record<string, unknown>; key: string }[] = [];
  const walk = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    for (const [key, inner] of Object.entries(value)) {
      spots.push({ owner: value as Record<string, unknown>, key });
      walk(inner);
    }
  };
  walk(copy);
  for (let times = 1 + pick(3); times > 0; times--) {
    const { owner, key } = spots[pick(spots.length)]!;
    const donor = spots[pick(spots.length)]!;
    const choice = pick(4);
    if (choice === 0 && !Array.isArray(owner)) delete owner[key];
    else if (choice === 1) owner[key] = structuredClone(donor.owner[donor.key]);
    else owner[key] = structuredClone(VALUES[pick(VALUES.length)]);
  }
  return copy;
}

/** Runs everything on a text; throws, or hands back how many findings there were. */
function everything(text: string): { readonly findings: number; readonly timelines: number } {
  const parsed = parseInput({ file: 'x.yaml', text });
  const { report, sources } = check([parsed], rules, { runs: 6 });
  const locate = locator(sources);
  const lines = text.split('\n');
  const shown = { locate, line: (_: string, n: number) => lines[n - 1] };
  for (const { evidence } of report.findings) for (const { place } of evidence) assert.ok(locate(place).line >= 1);
  for (const print of Object.values(reporters)) print(report, shown, { colour: false, unicode: true, columns: 100 });
  return { findings: report.findings.length, timelines: report.timelines.length };
}

const CASES = 240;

/** A mutation counts as checked if it is still valid enough to be simulated. */
function fuzzWith(forSeeds, make: (text: string, pick: (below: number) => number) => string): void {
  let findings = 0;
  let cases = 0;
  forSeeds({ seed: 0, cases: CASES, inCi: CASES / 4, minChecked: CASES / 12 }, (seed, checked) => {
    const text = make(seeds[seed % seeds.length]!, randomIntegers(seed));
    try {
      const outputs = everything(text);
      cases++;
      findings += outputs.findings;
      if (outputs.timelines > 0) checked();
    } catch (error) {
      throw new Error(`${(error as Error).stack}\n\n${text}`, { cause: error });
    }
  });
  assert.ok(findings > cases, `${findings} findings: the mutations hardly reach anything`);
}

const fuzz = suite('fuzzing');
const property = propertyTests(fuzz);

property('survives truncated, duplicated and garbled input text', ({ forSeeds }) => fuzzWith(forSeeds, mutateText));

property('survives documents with values of the wrong type, size or position', ({ forSeeds }) => {
  fuzzWith(forSeeds, (text, pick) =>
    mutateValue(parseInput({ file: 'x.yaml', text }).documents, pick)
      .map((document) => JSON.stringify(document))
      .join('\n---\n'),
  );
});

fuzz.run();
