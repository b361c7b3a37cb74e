import { selectedLabelKeys } from '../../../kubernetes/scheduler/filters/node-affinity.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import { roleRenamesBetween } from '../../../kubernetes/platforms/node-role-changes.js';
import type { World } from '../engine/world.js';
import type { ActionHandler } from './handler.js';

/** `kubectl label`: `key=value` sets, `key-` removes. */
export const label: ActionHandler = {
  begin: (world, step, batch) => () => {
    for (const text of textsOf(step)) {
      const [, key, value] = /^([^=\s]+?)(?:=(.*)|-)$/.exec(text) ?? [];
      if (key === undefined) continue;
      world.labels.change(batch, key, value, {
        at: world.clock.now,
        event: value === undefined ? `${step.id} removes the label ${key}` : `${step.id} sets the label ${key}`,
        label: value === undefined ? `removes ${key}` : `sets ${key}`,
        place: placeOf(step, 'label'),
      });
    }
    world.nodeState.retryPending();
  },
};

/** `operation` holds one label or taint, or a JSON array of them. */
export function textsOf({ operation }: ActionStep): readonly string[] {
  if (operation === undefined) return [];
  return operation.startsWith('[') ? (JSON.parse(operation) as string[]) : [operation];
}

/**
 * Removes the node labels that an upgrade drops, once its first control-plane node is done. Only labels that select route reflectors
 * or the nodes of a workload matter. Only kubeadm is known to do this, so both cases are explored if the installer is unknown.
 */
export function removeLabelsOnUpgrade(world: World, step: ActionStep): void {
  const { kubernetesVersion, controlPlane, networking } = world.inventory();
  const selector = networking?.routeReflectors?.nodeSelector;
  for (const { former: key, by, version } of roleRenamesBetween(kubernetesVersion, step.to) ?? []) {
    if (!(key in (selector ?? {})) && !world.workloads.sets.some(({ facts }) => selectedLabelKeys(facts).includes(key))) continue;
    const installer = platformOf(world.inventory())?.name ?? (step.command?.split(/\s+/).includes(by) ? by : undefined);
    const removes =
      installer !== undefined
        ? installer === by
        : world.choices.fact({
            key: `installer ${key}`,
            options: [by, 'something else'],
            what: 'controlPlane.installer (the tool that upgrades the control plane)',
            place: controlPlane
              ? placeOf(controlPlane)
              : { file: world.inventory().at.file, pointer: `${world.inventory().at.pointer}/spec` },
          }) === 0;
    if (removes)
      world.labels.removeAll(key, {
        at: world.clock.now,
        event: `${step.id} removes the label ${key} from every node, as ${by} does since v${version}`,
        label: `removes ${key} from every node`,
        place: placeOf(step, 'to'),
        hazard: 'upgrade/removed-label',
      });
  }
}
