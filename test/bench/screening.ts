/** Compares scenario screening with simulating all workloads in every scenario, which an explicit number of runs does. */
import { check, readInputs } from '../../src/check.js';
import type { Report } from '../../src/model/report.js';
import type { Timeline } from '../../src/model/timeline.js';
import { parseInput } from '../../src/input/read/parse.js';
import { simulateRequest } from '../../src/engine/simulate/explore/work.js';
import { simulationWork } from '../../src/advice/mitigations/simulate.js';
import { catalogueRules as rules } from '../engine/judge/rules.js';
import { clusterObjects, type ClusterShape, planOf, rollingPatch } from './production-cluster.js';

const reboot = (role: string, batch: number) => ({ id: `reboot-${role}`, action: 'reboot', nodes: { role }, batch, duration: '4m' });
const withTimeout = { id: 'drain', action: 'drain', flags: { ignoreDaemonsets: true, timeout: '2m' } };

export const PLANS = {
  'rolling patch': [rollingPatch(2)],
  'control plane, then workers': [reboot('control-plane', 1), rollingPatch(3)],
  'large batches': [rollingPatch(25)],
  'drain timeout': [{ ...rollingPatch(4), steps: [withTimeout, ...rollingPatch(4).steps.slice(1)] }],
  'no drain': [reboot('worker', 4)],
};

/** Each finding by rule and severity, and each outage by kind and target. A blocked drain's target depends on where pods have moved. */
function reported({ findings, timelines }: Report): Set<string> {
  const outages = timelines[0]!.impacts.filter(({ covered }) => !covered);
  return new Set([
    ...findings.map(({ rule, severity }) => `${severity} ${rule}`),
    ...outages.map(({ kind, target }) => (kind.startsWith('drain-') ? kind : `${kind} ${target ?? ''}`)),
  ]);
}

export function inputsOf(shape: ClusterShape, steps: readonly object[]) {
  const dump = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...clusterObjects(shape)] });
  return [parseInput({ file: 'cluster.json', text: dump }), parseInput({ file: 'plan.json', text: planOf(steps) })];
}

export function compareWithFullExploration(shape: ClusterShape, steps: readonly object[], runs: number) {
  const files = inputsOf(shape, steps);
  const options = { inventory: ['cluster.json'], changes: false };
  const { report } = check(files, rules, options);
  const actual = reported(report);
  const { scope } = report.timelines[0]!;
  const expected = scope.screened === undefined ? actual : reported(check(files, rules, { ...options, runs }).report);
  return {
    screened: scope.screened !== undefined,
    fullRuns: scope.runs,
    compared: expected.size,
    lost: [...expected].filter((one) => !actual.has(one)),
  };
}

/** What lint would say of each mitigation: whether it helps, and which kinds of outage remain. */
const verdicts = ({ counterfactuals }: Timeline) =>
  new Map(counterfactuals.map(({ change, helps, remains, adds }) => [change, { helps, remains: Object.keys(remains).sort(), adds }]));

/** Simulates the mitigations as lint does, and again with all workloads in every run. */
export function compareMitigations(shape: ClusterShape, steps: readonly object[]) {
  const { inventory, plan } = readInputs(inputsOf(shape, steps), { inventory: ['cluster.json'] }).pairs[0]!;
  let reducedRuns = 0;
  function simulate(withAll: boolean): Timeline {
    const work = simulationWork(inventory, plan);
    let step = work.next();
    while (!step.done) {
      const jobs = step.value.map((job) => {
        if (!Array.isArray(job.subset)) return job;
        if (!withAll && (job.plan !== plan || job.inventory !== inventory)) reducedRuns++;
        return withAll ? { ...job, subset: undefined } : job;
      });
      step = work.next(jobs.map(simulateRequest));
    }
    return step.value;
  }
  const timeline = simulate(false);
  const [actual, expected] = [verdicts(timeline), verdicts(simulate(true))];
  const outcome = (verdict?: { helps: boolean; remains: string[] }) => JSON.stringify([verdict?.helps, verdict?.remains]);
  const errors = [...expected].map(([change, { adds }]) => Math.abs(actual.get(change)!.adds - adds) / (timeline.duration.likely + adds));
  return {
    mitigations: expected.size,
    reducedRuns,
    differing: [...expected.keys()].filter((change) => outcome(actual.get(change)) !== outcome(expected.get(change))),
    durationError: Math.max(0, ...errors),
  };
}

export function screening(seeds: number): void {
  for (const [index, [name, steps]] of Object.entries(PLANS).entries())
    for (let seed = index + 1; seed <= index + seeds; seed++)
      console.log(name, `seed ${seed}`, JSON.stringify(compareWithFullExploration({ workers: 40, mixed: true, seed }, steps, 99)));
  for (const [name, steps] of Object.entries(PLANS))
    for (const mixed of [false, true])
      console.log(
        `mitigations, ${name}${mixed ? ', mixed' : ''}`,
        JSON.stringify(compareMitigations({ workers: 80, mixed, autoscaled: true }, steps)),
      );
}
