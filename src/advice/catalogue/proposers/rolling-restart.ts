import { actionsWith } from '../../../model/actions.js';
import type { ActionStep } from '../../../model/plan.js';
import { dnsFacts, workloadFacts, type WorkloadFacts } from '../../../engine/simulate/workload/facts.js';
import { stepsCausing, type MitigationCandidate, type Proposer, rewriteSteps, type MitigationContext, propose } from '../mitigation.js';
import { workloadOfFacts } from '../../../engine/simulate/workload/serving.js';
import { dataObstacle } from '../../../kubernetes/software/obstacles.js';

const TAKES_PODS = actionsWith('targetsPods');
/** The kinds that `kubectl rollout restart` supports. */
const ROLLS: ReadonlySet<string | undefined> = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

/** Replaces a step that deletes all pods of a workload at once by a rolling restart. */
export const useRollingRestart: Proposer = (situation) =>
  stepsCausing(situation, ['dns-resolution', 'service-unreachable'], TAKES_PODS).flatMap((step): readonly MitigationCandidate[] => {
    const whole = step.nodes === undefined && step.replacement === undefined ? wholeOf(situation, step) : undefined;
    if (whole === undefined) return [];
    const { id, at, gates, wait, rollback } = step;
    const roll: ActionStep = {
      kind: 'action',
      id: `roll-instead-of-${id}`,
      at,
      gates,
      action: 'rollout',
      workload: whole,
      ...(wait && { wait }),
      ...(rollback !== undefined && { rollback }),
    };
    return propose(situation, {
      change: `use kubectl rollout restart instead of ${id} to replace one pod at a time`,
      kind: 'step',
      plan: { ...situation.plan, steps: rewriteSteps(situation.plan.steps, (own) => [own === step ? roll : own]) },
    });
  });

/** The workload whose pods a step all deletes, if it has several and a rollout keeps their data. */
function wholeOf({ inventory }: MitigationContext, { pods = [] }: ActionStep): string | undefined {
  const dns = dnsFacts(inventory);
  const isWhole = (facts: WorkloadFacts): boolean => {
    const names = [facts.key, facts.label, facts.name, ...(facts.dns ? [inventory.dns?.provider] : [])];
    if (facts.pods.length < 2) return false;
    return pods.length === 1 ? names.includes(pods[0]!) : facts.pods.every(({ name }) => pods.includes(name));
  };
  if (dns && isWhole(dns)) return inventory.dns?.workload ?? inventory.dns?.provider ?? dns.name;
  const whole = workloadFacts(inventory).find((facts) => ROLLS.has(facts.kind) && isWhole(facts));
  return whole && !dataObstacle(inventory, workloadOfFacts(inventory, whole)!) ? whole.key : undefined;
}
