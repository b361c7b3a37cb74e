/**
 * The oracle for the step `disconnect`. See docs/development/lab.md.
 *
 * `npm test -- measured-cuts` compares the model with the recorded values.
 * A cut is a target of `rounds.ts` and a number of seconds, such as `worker-60`. A cut that the folder already has is only judged.
 * Clients run on a node that stays connected and behind HAProxy. A request fails before its first SYN is retransmitted.
 *
 * The cuts are those of a worker, of the leading control-plane node and of two control-plane nodes, each for 10 seconds, 1 minute and 6
 * minutes. That takes 40 minutes.
 * The lab fails if a NotReady node, an eviction or an outage was not predicted, if it outlasts the predicted worst case by 15 seconds, or
 * if a certain one does not occur.
 * Bursts of up to five failed API probes are neither predicted nor counted.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { PROGRAMS } from '../patch/shape.js';
import { premortem } from '../premortem.js';
import { missing } from '../programs.js';
import { runInSandbox } from '../sandbox.js';
import { judgeCut, measure } from './judge.js';
import { type Cut, nameOf, type Recording, TARGETS } from './rounds.js';

const USAGE = `usage: npm run lab -- cut FOLDER [TARGET-SECONDS ...], where TARGET is one of ${TARGETS.join(', ')}`;
const DEFAULT_CUTS = ['worker', 'leader', 'majority'].flatMap((target) => [10, 60, 360].map((seconds) => `${target}-${seconds}`));

function stop(problem: string): never {
  console.error(problem);
  process.exit(2);
}

function parseCut(name: string): Cut {
  const target = TARGETS.find((one) => new RegExp(`^${one}-\\d+$`).test(name)) ?? stop(USAGE);
  return { target, seconds: Number(name.split('-')[1]) };
}

const [given, ...names] = process.argv.slice(2);
const folder = resolve(given ?? stop(USAGE));
const cuts = (names.length > 0 ? names : DEFAULT_CUTS).map(parseCut);
const unrecorded = cuts.filter((cut) => !existsSync(join(folder, `${nameOf(cut)}.json`)));
if (unrecorded.length > 0) {
  const reason = missing(PROGRAMS);
  if (reason) stop(`the traffic lab cannot run here: ${reason}`);
  mkdirSync(folder, { recursive: true });
  await runInSandbox('cut/main.ts', { cuts: unrecorded, folder });
}

const spanOf = (span?: { from: number; to?: number }) => (span ? `${Math.round(span.from)}-${span.to ?? ''} s` : 'none');

for (const cut of cuts) {
  const input = join(folder, nameOf(cut));
  const recording: Recording = JSON.parse(readFileSync(`${input}.json`, 'utf8'));
  const steps = [{ action: 'disconnect', nodes: recording.nodes, duration: `${cut.seconds}s` }];
  const plan = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'cut' }, spec: { steps } };
  writeFileSync(join(input, 'plan.json'), JSON.stringify(plan));
  const { impacts } = JSON.parse(await premortem('simulate', input, '-f', 'json'));
  console.log(`${nameOf(cut)}: ${recording.nodes.join(', ')}; highest load average ${recording.load}`);
  for (const { key, measured, likely, isClose, fault } of judgeCut(measure(recording), impacts)) {
    console.log(`  ${key}: measured ${spanOf(measured)}, likely ${spanOf(likely)}: ${fault ?? (isClose ? 'close' : 'within the range')}`);
    if (fault) process.exitCode = 1;
  }
}
