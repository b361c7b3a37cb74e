/** Makes a plan of each recovery: the steps up to the failure, and then its own. */
import type { Finding } from '../../../model/finding.js';
import { uniqueBy } from '../../../model/collections.js';
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import type { FailureCondition } from '../../../model/recovery.js';
import type { Parsed } from '../../read/fragment.js';
import { withBalancerSteps } from '../balancer-steps.js';
import type { PlanSource } from '../content/work-content.js';
import { withIds } from '../documents.js';
import { leavesOf } from '../groups.js';
import { planName } from '../open.js';
import { outlineOf } from '../outline.js';
import { locatedFinding, placeAt, problemFinding } from '../problems.js';
import { drainedAfter } from './record.js';
import type { RecoverySteps, RunbookProblem, RunbookStep } from '../runbook.js';
import { simplify } from '../simplify.js';
import { planOfSteps } from '../step-plan.js';

export interface WrittenRecovery {
  readonly condition: FailureCondition;
  readonly plan: Plan;
  readonly source: PlanSource;
  readonly stepIds: readonly string[];
  readonly continues: boolean;
  /** As in `RecoverySteps`. */
  readonly isRepetition: boolean;
  /** What the reader did not understand. */
  readonly findings: readonly Finding[];
  /** Stands for the recovery until it is simulated. */
  readonly doubt: Finding;
}

const UNSIMULATED = {
  severity: 'warning',
  message: 'these steps run, which are not simulated because the runbook has too many of their kind',
  advice: 'make these steps as careful as the plan, or review and accept them',
} as const;

/** Equal for recoveries that differ only in which workers are drained, since those have no pods to lose. */
function shapeOf({ key, before }: RecoverySteps, inventory: Inventory): string {
  const workers = new Set(drainedAfter(before).filter((name) => isWorker(findNode(inventory, name))));
  return workers.size === 0 ? key : key.replaceAll(/[\w.-]+/g, (word) => (workers.has(word) ? 'worker' : word));
}

const isWorker = (node: ReturnType<typeof findNode>): boolean => node !== undefined && !isControlPlane(node);

export function recoveriesOf(notes: readonly RunbookProblem[], parsed: Parsed, inventory: Inventory): WrittenRecovery[] {
  const about = { plan: planName(parsed.file), cluster: inventory.name };
  const prepared = (steps: readonly RunbookStep[]): RunbookStep[] => simplify(withBalancerSteps(steps, inventory), inventory);
  const prose = parsed.runbook?.reader.isProse ? parsed.source : undefined;
  const distinct = uniqueBy(notes, ({ recovery }) => recovery && shapeOf(recovery, inventory));
  return distinct.flatMap(({ at, recovery }): WrittenRecovery | [] => {
    if (!recovery) return [];
    const before = prepared(recovery.before);
    const steps = withIds([...before, ...prepared(recovery.steps)]);
    const { plan, findings: invalid } = planOfSteps(steps, parsed);
    const found = recovery.problems.map(locatedFinding);
    return {
      condition: {
        text: recovery.condition,
        place: placeAt(recovery.at),
        isBranch: recovery.variant !== undefined,
        isOptional: recovery.variant?.isOptional === true,
      },
      continues: recovery.continues === true,
      isRepetition: recovery.isRepetition === true,
      plan: (plan && {
        ...plan,
        ...((recovery.loops || !recovery.variant) && { outline: outlineOf(plan, recovery.variant ? [] : found, recovery, prose) }),
        ...(recovery.variant?.endsEarly && { endsEarly: true }),
      }) ?? {
        kind: 'ChangePlan',
        name: about.plan,
        at: { file: parsed.file, pointer: '/0' },
        inventory: [],
        steps: [],
      },
      source: { parsed, invocations: recovery.invocations },
      stepIds: plan ? leavesOf(steps.slice(before.length)).map(({ document }) => String(document.id)) : [],
      findings: [...found, ...invalid].map((finding) => ({ ...finding, ...about })),
      doubt: { ...problemFinding(UNSIMULATED, placeAt(at)), ...about },
    };
  });
}
