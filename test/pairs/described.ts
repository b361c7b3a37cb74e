/** The most that rows of `commands` and tolerations can do for a careful plan. */
import { LINT, reportOf } from './concerns.js';
import { runBuild, runOnPlan } from './judge.js';
import type { Pair, Plan } from './pairs.js';

/** Takes the first row that each question proposes, and tolerates each harm to a workload as far as its entry would accept it. */
function configurationOf(plan: Plan): string {
  const { questions = [], findings } = reportOf(runOnPlan(plan, LINT, runBuild));
  const commands = questions.flatMap(({ everywhere = [] }) => everywhere.slice(0, 1));
  const harms = findings.flatMap(({ accept = [] }) => accept).filter(({ target }) => target?.includes('/'));
  const tolerate = harms.map(({ target, downtime, dataLoss }) => ({
    workloads: [target.replace(/\/.*\//, '/')],
    downtime,
    dataLoss: dataLoss === 'persistent' || dataLoss,
    reason: 'reviewed',
  }));
  return JSON.stringify({ commands, tolerate });
}

/** Both plans get the configuration of the careful one. */
export function described(pair: Pair): Pair {
  const configuration = configurationOf(pair.careful);
  const configured = (plan: Plan): Plan => ({ ...plan, files: { ...plan.files, 'premortem.yaml': configuration } });
  return { ...pair, careful: configured(pair.careful), twin: configured(pair.twin) };
}
