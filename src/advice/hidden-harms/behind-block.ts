/** A blocked drain protects its other pods and the later nodes only until someone removes the block. */
import { decide } from '../../engine/decision/decide.js';
import { likelyTimeline } from '../../engine/simulate/likely-timeline.js';
import { simulateWithPods } from '../../engine/simulate/pods/step-pods.js';
import { problem } from '../../input/read/explain/problem.js';
import { rewriteActions } from '../../input/runbooks/commands/resolve/rewrite.js';
import type { Harm } from '../../model/decision.js';
import { BEHIND_BLOCK, type Finding } from '../../model/finding.js';
import { kindHas } from '../../model/impacts/kinds.js';
import { placeOf } from '../../model/place.js';
import type { Pair, Plan } from '../../model/plan.js';
import type { Impact, Timeline } from '../../model/timeline.js';
import { identified } from '../../model/wording.js';
import { compareHarms } from '../compare.js';
import type { Linted } from '../mitigations/rechecked.js';

/** Each round lifts the budgets that block the next drain. The project's own limit, after which no budget applies. */
const MAX_ROUNDS = 4;

export const isBlock = ({ kind, to, endedBy, certainty }: Impact): boolean =>
  kindHas(kind, 'stopsDrain') && certainty !== 'possible' && (kind === 'drain-failed' || to === null || endedBy !== undefined);

/** The plan with drains that refuse no pod, and that delete the pods of some workloads, or of all, without an eviction. */
const withForcedDrains = (plan: Plan, forced: readonly string[] | 'all'): Plan =>
  rewriteActions(plan, (step) => {
    if (step.action !== 'drain') return undefined;
    const { deleteLocalData: _, timeout: _timeout, ...own } = step.flags ?? {};
    const flags = { ...own, force: true, ignoreDaemonsets: true, deleteEmptydirData: true, skipWaitForDeleteTimeout: 1 };
    return [forced === 'all' ? { ...step, flags: { ...flags, disableEviction: true } } : { ...step, flags, forcedWorkloads: forced }];
  });

/** The likely scenario without the blocks. The budgets that only pace a drain still apply. */
function simulateUnblocked({ plan: written, inventory }: Pair): { readonly plan: Plan; readonly timeline: Timeline } {
  let forced: readonly string[] = [];
  for (let round = 0; ; round++) {
    const isLast = round === MAX_ROUNDS;
    const plan = withForcedDrains(written, isLast ? 'all' : forced);
    const watched = simulateWithPods(inventory, plan);
    const staying = watched.pods.flatMap(({ pods }) => pods).filter(({ outcome }) => outcome === 'stays');
    const blocking = staying.map(({ workload }) => workload).filter((workload) => !forced.includes(workload));
    if (isLast || blocking.length === 0) return { plan, timeline: likelyTimeline(plan, watched) };
    forced = [...forced, ...blocking];
  }
}

/** One finding for each harm that the likely scenario gains once its blocked drains proceed. `judge` applies the rules that report harms. */
export function harmsBehindBlock(pair: Pair, written: Linted, judge: (plan: Plan, timeline: Timeline) => readonly Finding[]): Finding[] {
  const block = written.timeline.impacts.find(isBlock);
  if (!block) return [];
  const { plan, timeline } = simulateUnblocked(pair);
  const known = decide({ findings: written.findings, suppressed: [] }, written.timeline).harms;
  const unblocked = decide({ findings: judge(plan, timeline), suppressed: [] }, timeline).harms;
  // The block already says that a budget would be violated, or that a pod without a controller would be gone.
  const gone = new Set(
    (timeline.pods ?? []).flatMap(({ pods }) => pods.flatMap(({ outcome, workload }) => (outcome === 'gone' ? workload : []))),
  );
  const isImplied = ({ kind, target }: Harm): boolean => kind === 'workload-below-budget' || (kind === 'no-ready-pod' && gone.has(target));
  const isNews = (harm: Harm): boolean => harm.result === 'data loss' || (harm.result === 'downtime' && !isImplied(harm));
  const hidden = compareHarms(known, unblocked).added.filter(isNews);
  return hidden.map((harm): Finding => {
    const message = `once the drain is unblocked, ${harm.message}`;
    const wording = identified(message, 'drain/behind-block', harm.kind, harm.target);
    const own: Harm = { ...harm, message, from: block.from, isBehindBlock: true };
    return {
      ...problem(BEHIND_BLOCK, block.cause[0]?.place ?? placeOf(plan), wording, 'blocked here', 'warning'),
      plan: timeline.plan,
      cluster: timeline.cluster,
      harms: [own],
      remediation: 'Deal with this harm before you force the drain, delete the blocking pod or relax its PodDisruptionBudget.',
    };
  });
}
