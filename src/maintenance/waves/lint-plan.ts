/** Lints a plan that `waves` has generated, as `lint` would. */
import { decide, harmsAfterPolicy } from '../../engine/decision/decide.js';
import { plainHarm } from '../../engine/decision/harms.js';
import type { Masker } from '../../model/masked.js';
import type { SimulatedPlan } from './order.js';
import { loadPlan, planText } from '../plans.js';
import { whatIf } from '../what-if.js';
import { uniqueBy } from '../../model/collections.js';
import { counts, type Harm } from '../../model/decision.js';
import { type Finding, isCountedSeparately } from '../../model/finding.js';
import type { Part } from '../../model/maintenance.js';
import type { Impact } from '../../model/timeline.js';
import { typedCommands, type Work } from '../../model/work.js';
import { type SimulationTask, withLikelyRun, withRunOptions } from '../../engine/simulate/explore/work.js';
import type { WorkloadSubset } from '../../engine/simulate/explore/workload-sample.js';
import { reportOf } from '../linter.js';
import { isAtLeast, thresholdOf } from '../../engine/policy/fail-on.js';
import { maskerFor } from '../../report/masking/secrets.js';
import { type Cluster, withPlan } from '../cluster.js';
import { needsReview, verdictOfPlan } from '../../engine/decision/verdict.js';
import { isGeneral } from '../../model/doubt.js';

export interface LintedPlan extends Pick<Part, 'findings' | 'passes' | 'failures' | 'harms' | 'isIncomplete' | 'grounds'> {
  readonly text: string;
  readonly impacts: readonly Impact[];
}

/** Enough for the extreme durations, each fact alone, and some pairs. The project's own figure. */
const RUNS_WITH_SUBSET = 90;

/** The likely scenario of `simulated` is not run again if that is the same plan. With a `subset`, the result is no verdict on the plan. */
export function* lintPlan(
  cluster: Cluster,
  text: string,
  simulated: SimulatedPlan | undefined,
  subset: WorkloadSubset | undefined,
): SimulationTask<LintedPlan> {
  const { context, inventory } = cluster;
  const { today, seed } = context.options;
  const known = simulated?.generated.parsed.source.text === text ? simulated : undefined;
  const generated = known?.generated ?? loadPlan(inventory, text);
  const pair = { plan: generated.plan, inventory };
  const depth = { scenarios: 'all', pods: false, runs: subset ? RUNS_WITH_SUBSET : undefined } as const;
  const linting = whatIf({ inventory, rules: context.ruleset.rules, today, seed }, pair.plan, depth);
  const judged = yield* subset ? withRunOptions(linting, { subset }) : known ? withLikelyRun(linting, pair, known.run) : linting;
  const { report } = reportOf(context, { files: withPlan(cluster, generated, generated.problems()), pairs: [pair], judged: [judged] });
  const timeline = report.timelines[0]!;
  const own = report.findings.filter(
    ({ plan, evidence, severity, rule }) =>
      (plan !== undefined || evidence[0].place.file === generated.parsed.file) && (severity !== 'info' || rule === 'input/plan'),
  );
  const failing = own.filter((finding) => isAtLeast(finding.severity, thresholdOf(context, finding)));
  function harmsOf(finding: Finding): Harm[] {
    const harms = harmsAfterPolicy(finding, timeline).filter(counts);
    return harms.length > 0 ? harms : [{ ...plainHarm('blocked', 'rule', '', finding.message), rule: finding.rule }];
  }
  const ofPlan = own.filter(({ doubt }) => !doubt || isGeneral(doubt));
  const { grounds } = verdictOfPlan({ ...report, findings: ofPlan }, timeline);
  return {
    text,
    grounds: {
      incomplete: grounds.incomplete ?? [],
      'start-only-if': grounds['start-only-if'] ?? [],
      'review-first': ofPlan.filter(needsReview).map(({ message }) => message),
    },
    impacts: timeline.impacts,
    findings: own.filter((one) => isCountedSeparately(one, report.findings)),
    passes: failing.length === 0,
    failures: uniqueBy(failing.flatMap(harmsOf), ({ rule, message }) => `${rule} ${message}`),
    // Without a list of pods every doubt would count, so the doubts come from the waves.
    harms: decide(report, timeline).harms.filter(({ result }) => result !== 'unknown'),
    isIncomplete: timeline.coverage!.unrecognized.length > 0,
  };
}

/** Masks the credentials in the input and in the user's commands, also if no node gets the work. */
export function maskerOfWork(cluster: Cluster, work: Work): Masker {
  const commands = typedCommands(work);
  if (commands.length === 0) return cluster.sources.mask;
  const { inventory } = cluster;
  const steps = commands.map((text) => ({ action: 'run', node: inventory.nodes[0]!.name, command: text }));
  const generated = loadPlan(inventory, planText('waves', steps));
  return maskerFor(withPlan(cluster, generated).parsed, [{ plan: generated.plan, inventory }]);
}
