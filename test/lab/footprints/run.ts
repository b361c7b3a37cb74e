/**
 * `npm run oracle -- footprints FIRST_SEED COUNT [PROGRAM ...]` compares footprints with what the real programs do.
 * It runs every example, and then generated calls. With VERBOSE=1, it prints each call that fails.
 *
 * It needs root and `bubblewrap`, and skips the programs that are not installed.
 * Each call runs on a throw-away overlay of the root file system, in namespaces where every address leads to the lab's mocks. Every write
 * and connection must lie inside the footprint, or be listed in `exemptions.ts`.
 * It prints the rows that rest on documentation alone. They are mostly those for disks, booting, hardware, network managers and clouds.
 */
import type { Footprint } from '../../../src/model/footprint.js';
import { violationsOf } from './compare.js';
import { ISOLATED_PARTS } from './exemptions.js';
import { generator } from './generate.js';
import { startLab } from './lab.js';
import { plantedFaults } from './planted.js';
import { footprintOf, readSubjects, type Subject } from './subjects.js';

/** These act on the real disks, or look for the metadata service of a cloud. */
const NEVER_RUN = ['sync', 'fstrim', 'cloud-init', 'gcloud', 'gsutil', 'az'];
/** A seed ends with its first successful call. The failed ones are compared too. */
const MAX_RUNS = 3;
const MAX_DRAWS = 10;
const ONLY_PRINTS_HELP = / (?:-h$|-V\b|-*help\b|-*version\b)/;

const [first = 1, count = 1000] = process.argv.slice(2, 4).map(Number);
const chosen = process.argv.slice(4);
const subjects = readSubjects().filter(({ programs }) => chosen.length === 0 || programs.some((name) => chosen.includes(name)));
const lab = await startLab(subjects.flatMap(({ programs }) => programs).filter((name) => !NEVER_RUN.includes(name)));
const isInstalled = (program: string): boolean => lab.installed.includes(program);

const newCounts = () => ({ calls: 0, unknown: 0, notIsolated: 0, notAvailable: 0, run: 0, succeeded: 0, outsideFootprint: 0 });
const totals = { examples: newCounts(), generated: newCounts() };
const tried = new Set<string>();
const confirmed = new Set<Subject>();
const helpTexts = new Map<string, string>();

function reasonToSkip(program: string, { isUnknown, changes = [] }: Footprint) {
  if (isUnknown) return 'unknown';
  if (changes.some(({ part }) => !ISOLATED_PARTS[part])) return 'notIsolated';
  return isInstalled(program) ? undefined : 'notAvailable';
}

async function helpOf(command: string): Promise<string> {
  if (reasonToSkip(command.split(' ')[0], { changes: footprintOf(command).changes })) return '';
  if (!helpTexts.has(command)) helpTexts.set(command, (await lab.observe(`${command} --help`, false)).output);
  return helpTexts.get(command);
}

/** Whether the call is new, and has succeeded. */
async function check(subject: Subject, command: string, counts: ReturnType<typeof newCounts>, label: string): Promise<boolean> {
  if (tried.has(command)) return false;
  tried.add(command);
  const program = command.split(' ').find((word) => subject.programs.includes(word));
  const footprint = footprintOf(command);
  const skipped = reasonToSkip(program, footprint);
  counts.calls++;
  counts[skipped ?? 'run']++;
  if (skipped) return false;

  const seen = await lab.observe(command, footprint.calls !== undefined);
  const violations = violationsOf(seen, program, footprint);
  if (violations.length > 0) {
    counts.outsideFootprint++;
    console.error(`${label}: ${command}: ${violations.slice(0, 3).join(', ')}`);
  }
  if (seen.succeeded) {
    counts.succeeded++;
    if (!ONLY_PRINTS_HELP.test(command)) confirmed.add(subject);
  } else if (process.env.VERBOSE) {
    console.error(`failed: ${command}: ${JSON.stringify(seen.output.slice(0, 120))}`);
  }
  return seen.succeeded;
}

for (const subject of subjects) {
  for (const command of subject.examples) await check(subject, command, totals.examples, 'example');
}

const available = subjects.filter(({ programs }) => programs.some(isInstalled));
for (let seed = first; seed < first + count && available.length > 0; seed++) {
  const subject = available[seed % available.length];
  const nextCommand = generator(seed, { ...subject, programs: subject.programs.filter(isInstalled) }, helpOf);
  const lastRun = totals.generated.run + MAX_RUNS;
  for (let draw = 0; draw < MAX_DRAWS && totals.generated.run < lastRun; draw++) {
    if (await check(subject, await nextCommand(), totals.generated, `seed ${seed}`)) break;
  }
}

const planted = await plantedFaults(lab);
const unconfirmed = subjects.filter((subject) => !confirmed.has(subject)).map(({ programs }): string => programs[0]);
const rows = { all: subjects.length, withSuccessfulCall: confirmed.size, onDocumentationAlone: unconfirmed.toSorted().join(' ') };
console.log(JSON.stringify({ ...totals, planted, rows }, undefined, 2));
process.exit(Number(totals.examples.outsideFootprint + totals.generated.outsideFootprint > 0 || planted.caught < planted.all));
