/** Lints each listed procedure and its mutants without a cluster, and counts the planted mistakes that are named. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { entry, folderWith } from '../../cli/premortem.js';
import { LINT } from '../concerns.js';
import { printShare } from '../print.js';
import { type Mutant, MUTATIONS, mutantsOf } from './plant.js';
import { type Half, type Listed, listedProcedures, readerOf } from './procedures.js';
import { hasKind, isNamed, type Outcome, outcomeOf } from './score.js';

const { values: options, positionals } = parseArgs({
  options: {
    half: { type: 'string', default: 'development' },
    cli: { type: 'string', default: entry },
    seconds: { type: 'string', default: '120' },
  },
  allowPositionals: true,
});
const [folder, ...parts] = positionals;
const listed = listedProcedures()[options.half as Half];
const isFrozen = options.half === 'frozen';
if (folder === undefined || listed === undefined)
  throw new Error(
    'usage: npm run oracle -- mutants FOLDER [--half development|frozen] [--cli OTHER/dist/cli.cjs] [--seconds LIMIT] [PART ...]',
  );
if (isFrozen && parts.length > 0) throw new Error('the frozen half is measured only as a whole');

function lint(cwd: string, path: string): Outcome {
  const { status, stdout } = spawnSync(process.execPath, [resolve(options.cli), ...LINT, '--assume-cluster', `./${path}`], {
    cwd,
    encoding: 'utf8',
    maxBuffer: 1 << 28,
    env: { PATH: process.env.PATH, LANG: 'C' },
    timeout: Number(options.seconds) * 1000,
    killSignal: 'SIGKILL',
  });
  return outcomeOf(status, stdout);
}

/** Works in a copy, so that an interrupted run leaves no mutant in the checkout. */
function measure({ repository, path, format }: Listed) {
  const { folder: copy, remove } = folderWith({});
  try {
    cpSync(join(folder, repository), copy, { recursive: true, verbatimSymlinks: true });
    const read = readerOf(copy);
    const write = (files: Mutant['files']) => Object.entries(files).forEach(([file, text]) => writeFileSync(join(copy, file), text));
    const original = lint(copy, path);
    const mutants = mutantsOf(path, read).map(({ mutation, files }) => {
      const before = Object.fromEntries(Object.keys(files).map((file) => [file, read(file)!]));
      write(files);
      const outcome = lint(copy, path);
      write(before);
      return { mutation, format, original, outcome, named: isNamed(mutation, original, outcome) };
    });
    const describe = ({ end, mistakes }: Outcome) => [end, ...new Set(mistakes)].join(', ');
    const rows = mutants.map(({ mutation, named, outcome }) => `${named ? 'named ' : 'missed'}  ${mutation}: ${describe(outcome)}`);
    if (!isFrozen) console.log([`${repository}: ${path}: ${describe(original)}`, ...rows].join('\n    '));
    return { format, original, mutants };
  } finally {
    remove();
  }
}

type Result = ReturnType<typeof measure>;

function printMutants(title: string, mutants: Result['mutants']): void {
  if (mutants.length > 0) console.log(`\n${title}`);
  printShare('Named', mutants, ({ named }) => named);
  printShare('Missed, but the original has that kind', mutants, (one) => !one.named && hasKind(one.mutation, one.original));
  printShare('Pass with --assume-cluster', mutants, ({ outcome }) => outcome.end === 'passes');
  printShare('Unreadable', mutants, ({ outcome }) => outcome.end === 'unreadable');
  printShare('Over the time limit', mutants, ({ outcome }) => outcome.end === 'stopped');
}

function printResults(title: string, results: readonly Result[]): void {
  printMutants(
    title,
    results.flatMap(({ mutants }) => mutants),
  );
  printShare('Originals with a mistake', results, ({ original }) => original.mistakes.length > 0);
  printShare('Originals that are unreadable or too slow', results, ({ original }) => ['unreadable', 'stopped'].includes(original.end));
}

const chosen = listed.filter(({ repository }) => parts.length === 0 || parts.some((part) => repository.includes(part)));
for (const { repository, commit, path } of chosen)
  if (!existsSync(join(folder, repository, path)))
    throw new Error(`check out ${commit} of https://github.com/${repository} in ${join(folder, repository)}`);

const results = chosen.map(measure);
if (!isFrozen) {
  const mutants = results.flatMap((result) => result.mutants);
  for (const name of MUTATIONS)
    printMutants(
      name,
      mutants.filter(({ mutation }) => mutation === name),
    );
  for (const [format, own] of Map.groupBy(results, (result) => result.format)) printResults(format, own);
}
printResults(`The ${options.half} half`, results);
