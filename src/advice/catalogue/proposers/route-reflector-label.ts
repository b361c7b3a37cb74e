import { hasLabels } from '../../../kubernetes/selector.js';
import { exactDuration } from '../../../model/duration.js';
import type { Inventory } from '../../../model/inventory.js';
import { insertedStep, propose, type Proposer, replaceSteps } from '../mitigation.js';

/** The label that Calico's documentation uses for route reflectors. No upgrade removes it. */
const OWN = { 'route-reflector': 'true' };

/** Selects the route reflectors by a dedicated label, or restores the removed label after the step. */
export const dedicatedReflectorLabel: Proposer = (situation) => {
  const { inventory, plan, impacts, steps } = situation;
  const selector = inventory.networking?.routeReflectors?.nodeSelector;
  const hit = impacts.find(({ kind }) => kind === 'pod-network');
  if (!selector || !hit) return [];
  const taking = steps.find(({ step: { at } }) =>
    hit.cause.some(({ place }) => place.file === at.file && place.pointer.startsWith(`${at.pointer}/`)),
  )?.step;
  const reflectors = inventory.nodes.filter(({ labels }) => hasLabels(labels, selector)).map(({ name }) => name);
  const relabelled: Inventory = {
    ...inventory,
    nodes: inventory.nodes.map((node) => (hasLabels(node.labels, selector) ? { ...node, labels: { ...node.labels, ...OWN } } : node)),
    networking: { ...inventory.networking!, routeReflectors: { nodeSelector: OWN } },
  };
  const change = 'select the route reflectors by a dedicated label before the plan starts';
  const dedicated = propose(situation, { change, kind: 'setting', inventory: relabelled, ahead: true });
  if (!taking) return dedicated;
  const [key, value] = Object.entries(selector)[0]!;
  const restore = insertedStep(taking, {
    id: 'put-label-back',
    action: 'label',
    nodes: { names: reflectors },
    operation: `${key}=${value}`,
    duration: exactDuration(5000),
  });
  const restored = propose(situation, {
    change: `restore ${key} on the route reflectors after ${taking.id}`,
    kind: 'step',
    role: 'workaround',
    plan: replaceSteps(plan, [taking], (step) => [step, restore]),
    cost: 'the pod network is down until then',
  });
  return [...dedicated, ...restored];
};
