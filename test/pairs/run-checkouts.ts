/** Lints each public procedure in its bare checkout, without a cluster or variables, and prints the first item of its report. */
import { parseArgs } from 'node:util';
import { TODAY } from './concerns.js';
import { runBuild } from './judge.js';
import { printShare } from './print.js';
import { type Procedure, proceduresIn } from './public-procedures.js';

const { values: options, positionals } = parseArgs({ options: { verbose: { type: 'boolean' } }, allowPositionals: true });
const [folder, ...parts] = positionals;
if (folder === undefined) throw new Error('usage: npm run oracle -- checkouts FOLDER [--verbose] [PART ...]');

const KINDS = ['mistake', 'question', 'other finding', 'nothing', 'invalid input'] as const;

/** The text report leads with its mistakes, and lists a guess about prose among its questions. */
function firstItemOf({ findings, timelines }): { kind: (typeof KINDS)[number]; text: string } {
  const items = findings.filter(({ severity, guess }) => severity !== 'info' || guess);
  const first = items.find(({ mistake }) => mistake) ?? items[0];
  if (!first) return { kind: 'nothing', text: '' };
  const text = `${first.severity}[${first.rule}] ${first.location.file}:${first.location.line}: ${first.message}`;
  if (timelines.length === 0) return { kind: 'invalid input', text };
  if (first.mistake) return { kind: 'mistake', text };
  return { kind: first.meaning === 'doubt' ? 'question' : 'other finding', text };
}

function lint({ repository, checkout, path }: Procedure) {
  const { status, stdout, stderr } = runBuild(['lint', path, '-f', 'json', ...TODAY], { cwd: checkout });
  if (stdout === '') throw new Error(`${repository}: lint exited with ${status}: ${stderr}`);
  const report = JSON.parse(stdout);
  const { kind, text } = firstItemOf(report);
  const [timeline] = report.timelines;
  const cluster = timeline?.assumedCluster ?? timeline?.clusterFiles.join(', ') ?? 'no cluster';
  console.log(`exit ${status}  ${repository}: ${path}\n    on ${cluster}\n    ${kind}: ${text}`);
  if (options.verbose) console.log(runBuild(['lint', path, ...TODAY], { cwd: checkout }).stdout);
  return { status, kind, isOnOwnFiles: timeline !== undefined && timeline.assumedCluster === undefined };
}

const all = [...proceduresIn(folder, 'development'), ...proceduresIn(folder, 'trial')];
const results = all.filter(({ repository }) => parts.length === 0 || parts.some((part) => repository.includes(part))).map(lint);

console.log('\nThe first item of the report');
for (const kind of KINDS) printShare(kind, results, (result) => result.kind === kind);
console.log('\nProcedures');
printShare('That are linted against files of the checkout', results, ({ isOnOwnFiles }) => isOnOwnFiles);
printShare('That pass', results, ({ status }) => status === 0);
