/** Lints each public procedure in its bare checkout, without a cluster or variables, and compares its report with its labels. */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { premortem } from '../cli/premortem.js';
import { TODAY } from './concerns.js';
import { printShare } from './print.js';
import { LABELS, score } from './public-mistakes.js';
import { type Procedure, proceduresIn } from './public-procedures.js';

const { values: options, positionals } = parseArgs({
  options: { verbose: { type: 'boolean' }, half: { type: 'string' }, cli: { type: 'string' } },
  allowPositionals: true,
});
const [folder, ...parts] = positionals;
if (folder === undefined)
  throw new Error(
    'usage: npm run oracle -- checkouts FOLDER [--half development|trial|release] [--cli OTHER/dist/cli.cjs] [--verbose] [PART ...]',
  );

const run = (args: string[], cwd: string) => premortem(args, { cwd, ...(options.cli && { script: resolve(options.cli) }) });

const describe = ({ rule, location, message }) => `${location.file}:${location.line} [${rule}] ${message}`;

function lint({ repository, checkout, path }: Procedure) {
  const { status, stdout, stderr } = run(['lint', path, '-f', 'json', ...TODAY], checkout);
  if (stdout === '') throw new Error(`${repository}: lint exited with ${status}: ${stderr}`);
  const result = score(JSON.parse(stdout).findings, path, LABELS[repository]);
  const rows = [
    ...result.missed.map(({ kind, why }) => `missed    ${kind}: ${why}`),
    ...result.trueMistakes.map((finding) => `true      ${describe(finding)}`),
    ...result.falseMistakes.map((finding) => `false     ${describe(finding)}`),
    ...result.fairQuestions.map((finding) => `fair      ${describe(finding)}`),
    ...result.needlessQuestions.map((finding) => `needless  ${describe(finding)}`),
  ];
  console.log([`exit ${status}  ${repository}: ${path}`, ...rows].join('\n    '));
  if (options.verbose) console.log(run(['lint', path, ...TODAY], checkout).stdout);
  return result;
}

const halves = (options.half ? [options.half] : ['development', 'trial']) as ('development' | 'trial' | 'release')[];
const all = halves.flatMap((half) => proceduresIn(folder, half));
const results = all.filter(({ repository }) => parts.length === 0 || parts.some((part) => repository.includes(part))).map(lint);

function printOf(label: string, some: keyof ReturnType<typeof score>, others: keyof ReturnType<typeof score>) {
  const chosen = results.flatMap((result) => result[some]);
  printShare(label, [...chosen, ...results.flatMap((result) => result[others])], (one) => chosen.includes(one));
}

const sound = results.filter(({ named, missed }) => named.length + missed.length === 0);
const needless = results.map(({ needlessQuestions }) => needlessQuestions.length).toSorted((a, b) => a - b);
console.log();
printOf('Serious mistakes that are named', 'named', 'missed');
printOf('Reported mistakes that are false', 'falseMistakes', 'trueMistakes');
printShare('Sound procedures with a false mistake', sound, ({ falseMistakes }) => falseMistakes.length > 0);
printShare('Procedures with a false mistake', results, ({ falseMistakes }) => falseMistakes.length > 0);
printOf('Questions that are needless', 'needlessQuestions', 'fairQuestions');
console.log(`  Needless questions of the median procedure    ${needless[Math.floor(needless.length / 2)]}`);
