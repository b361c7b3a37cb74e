/** Judges the rounds that a folder keeps. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgeAdvice, judgeDrain } from './judge.js';
import { measure } from './measure.js';
import { names, type Prediction, predict } from './premortem.js';
import { type Records, readRecords } from './records.js';
import { NAMESPACE } from './workloads.js';

/** The input from which to predict again. */
export type Input = 'snapshot.json' | 'dump.json';

async function predictionOf(folder: string, node: string, again?: Input): Promise<Prediction> {
  if (!again) return JSON.parse(readFileSync(join(folder, 'drainable.json'), 'utf8'));
  const prediction = await predict(node, join(folder, again));
  writeFileSync(join(folder, 'drainable-again.json'), JSON.stringify(prediction, undefined, 2));
  return prediction;
}

function resultsOf(records: Records, { nodes: [{ harms: allHarms }] }: Prediction) {
  const { kind, workloads, promised, load } = records.round;
  return workloads.map((workload) => {
    const target = `${NAMESPACE}/${workload.name}`;
    const harms = allHarms.filter((harm) => names(harm.target, target));
    const measurement = measure(records, workload.name);
    const verdicts = kind === 'drain' ? judgeDrain(harms, measurement) : promised.includes(target) ? [judgeAdvice(kind, measurement)] : [];
    return { round: kind, workload, harms, measurement, verdicts, load };
  });
}

export type Result = ReturnType<typeof resultsOf>[number];

/** `problems` make a measurement doubtful. A round with advice keeps its prediction even with `again`, because that advice was run. */
export async function judgeFolder(parent: string, again?: Input) {
  const results: Result[] = [];
  const problems: string[] = [];
  const rounds = readdirSync(parent).filter((name) => existsSync(join(parent, name, 'round.json')));
  if (rounds.length === 0) throw new Error(`${parent} has no complete round`);
  for (const name of rounds.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))) {
    const records = readRecords(join(parent, name));
    const { node, kind } = records.round;
    const own = resultsOf(records, await predictionOf(join(parent, name), node, kind === 'drain' ? again : undefined));
    const unsound = own.filter(({ measurement }) => measurement.failedBefore > 0 || measurement.total === 0);
    const faults = unsound.map(({ workload }) => `${workload.name} had no clean traffic before the drain`);
    results.push(...own);
    problems.push(...[...records.round.problems, ...faults].map((problem) => `${name}: ${problem}`));
  }
  return { results, problems };
}
