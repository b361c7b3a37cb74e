import { exactDuration } from '../../../model/duration.js';
import { EVERY_NODE } from '../../../model/targets.js';
import {
  formatStepIds,
  insertedStep,
  type MitigationCandidate,
  type MitigationContext,
  predicts,
  type Proposer,
  replaceSteps,
  stepsCausingStaleWatches,
} from '../mitigation.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';

/** A restarted kube-proxy relists over a new connection. This is often the only fix that an on-call operator can apply alone. */
export const restartKubeProxy: Proposer = (situation) => {
  const name = situation.inventory.nodes.every(({ kubeProxyMode }) => kubeProxyMode === 'none') ? 'the network agent' : 'kube-proxy';
  const cost = 'rewrites the rules on every node; established connections are kept';
  return restartEverywhere(situation, 'service-routing-stale', 'kube-proxy', name, cost);
};

/** A restart clears the broken connection from the kubelet's pool. */
export const restartKubelet: Proposer = (situation) =>
  restartEverywhere(situation, 'node-not-ready', 'kubelet', 'kubelet', 'pods keep running; do it in batches');

function restartEverywhere(
  situation: MitigationContext,
  prevents: ImpactKind,
  component: string,
  name: string,
  cost: string,
): MitigationCandidate[] {
  const steps = stepsCausingStaleWatches(situation);
  if (steps.length === 0 || !predicts(situation, prevents)) return [];
  const plan = replaceSteps(situation.plan, steps, (step) => [
    step,
    insertedStep(step, {
      id: `restart-${component}-after-${step.id}`,
      action: 'restart',
      component,
      ...(step.nodes === undefined && { nodes: EVERY_NODE }),
      duration: exactDuration(60_000),
    }),
  ]);
  const now = `restart ${name} on every node`;
  const change = `${now} after ${formatStepIds(steps.map(({ id }) => id))}`;
  return [{ change, now, kind: 'step', inventory: situation.inventory, plan, cost }];
}
