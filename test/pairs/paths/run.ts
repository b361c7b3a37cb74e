/** Generates scripts and playbooks, labels them by running them, and counts the mistakes that lint names. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { entry, folderWith } from '../../cli/premortem.js';
import { openResident } from '../../cli/resident.js';
import { LINT } from '../concerns.js';
import { type Outcome, outcomeOf } from '../mutants/score.js';
import { printList } from '../print.js';
import { ansibleCase } from './ansible.js';
import type { Case, Format } from './case.js';
import { agrees, brokenIn, judge, type Label } from './judge.js';
import { scoreOf } from './score.js';
import { shellCase } from './shell.js';

const FORMATS = { shell: { generate: shellCase, seeds: '1-120' }, ansible: { generate: ansibleCase, seeds: '1-40' } };

const { values: options } = parseArgs({
  options: {
    keep: { type: 'string' },
    cli: { type: 'string', default: entry },
    seeds: { type: 'string' },
    format: { type: 'string' },
    'judge-only': { type: 'boolean' },
  },
});
if (!/^\d+(-\d+)?$/.test(options.seeds ?? '1') || !Object.hasOwn(FORMATS, options.format ?? 'shell'))
  throw new Error(
    'usage: npm run oracle -- paths [--seeds A-B] [--format shell|ansible] [--keep FOLDER] [--cli OTHER/dist/cli.cjs] [--judge-only]',
  );

type Labelled = Case & { readonly label: Label };

const nameOf = ({ format, seed }: Pick<Case, 'format' | 'seed'>) => `${format}-${seed}`;

/** The label lies outside the folder of the files, where lint cannot read it. */
function labelled(store: string, format: Format, seed: number): Labelled {
  const folder = join(store, nameOf({ format, seed }));
  if (existsSync(`${folder}.json`)) return JSON.parse(readFileSync(`${folder}.json`, 'utf8'));
  const generated = FORMATS[format].generate(seed);
  for (const [name, text] of Object.entries<string>(generated.files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  try {
    const result = { ...generated, label: judge(generated) };
    writeFileSync(`${folder}.json`, `${JSON.stringify(result, null, 2)}\n`);
    return result;
  } catch (cause) {
    throw new Error(`cannot judge ${nameOf(generated)}`, { cause });
  }
}

let resident: ReturnType<typeof openResident> | undefined;

function lint(store: string, one: Case): Outcome {
  resident ??= openResident(join(dirname(resolve(options.cli)), 'cli/run.cjs'));
  const args = [...LINT, '--assume-cluster', one.entry];
  const { status, stdout } = resident({ args, cwd: join(store, nameOf(one)), env: { PATH: process.env.PATH, LANG: 'C' } });
  return outcomeOf(status, stdout);
}

function printScores(store: string, cases: readonly Labelled[]): void {
  const results = cases.map((one) => {
    const outcome = lint(store, one);
    return { ...one, outcome, ...scoreOf(brokenIn(one.label), outcome) };
  });
  type Result = (typeof results)[number];
  const row = (title: string, cells: string[]) => console.log(title.padEnd(36) + cells.map((cell) => cell.padStart(15)).join(''));
  const share = (all: Result[], test: (one: Result) => boolean) => (all.length > 0 ? `${all.filter(test).length} of ${all.length}` : '');
  const groupings: ((one: Result) => string)[] = [
    () => 'all',
    ({ format }) => format,
    ({ isKnownWork }) => (isKnownWork ? 'known work' : 'unknown work'),
    ({ mistake }) => mistake,
  ];
  const list = (title: string, test: (one: Result) => boolean) =>
    printList(
      title,
      results
        .filter(test)
        .map((one) => `${nameOf(one)}: ${one.mistake}; ${one.work}; ${[one.outcome.end, ...new Set(one.outcome.mistakes)].join(', ')}`),
    );
  list('Not named', (one) => !one.isSound && !one.isNamed);
  list('Named, but passes', (one) => one.isNamed && one.passes);
  list('False mistakes', (one) => one.hasFalseMistake);
  console.log();
  row('', ['Named', 'Passes', 'False mistake', 'Unreadable']);
  for (const grouping of groupings) {
    for (const [title, all] of [...Map.groupBy(results, grouping)].sort(([a], [b]) => a.localeCompare(b))) {
      const careless = all.filter((one) => !one.isSound);
      const sound = all.filter((one) => one.isSound);
      row(title, [
        share(careless, (one) => one.isNamed),
        share(careless, (one) => one.passes),
        share(sound, (one) => one.hasFalseMistake),
        share(all, (one) => one.outcome.end === 'unreadable'),
      ]);
    }
    console.log();
  }
}

const temporary = folderWith({});
try {
  const store = resolve(options.keep ?? temporary.folder);
  const cases = ((options.format ? [options.format] : Object.keys(FORMATS)) as Format[]).flatMap((format) => {
    const [first, last = first] = (options.seeds ?? FORMATS[format].seeds).split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, index) => labelled(store, format, first + index));
  });
  const disagreeing = cases.filter((one) => !agrees(one, one.label));
  printList(
    `Labels that differ from the intended mistake, in ${cases.length} files`,
    disagreeing.map((one) => `${nameOf(one)}: ${one.mistake}: ${JSON.stringify(one.label)}`),
  );
  if (disagreeing.length > 0) process.exitCode = 1;
  if (!options['judge-only']) printScores(store, cases);
} finally {
  temporary.remove();
}
