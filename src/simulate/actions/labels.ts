import { placeOf } from '../../model/place.js';
import type { ActionStep } from '../../model/plan.js';
import { platformOf } from '../../platforms/detect.js';
import { removedBetween } from '../../platforms/node-role-changes.js';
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
  },
};

/** `operation` holds one label or a JSON array of them. */
function textsOf({ operation }: ActionStep): readonly string[] {
  if (operation === undefined) return [];
  return operation.startsWith('[') ? (JSON.parse(operation) as string[]) : [operation];
}

/**
 * Removes the node labels that an upgrade drops, once its first control-plane node is done. Only labels that select route reflectors
 * matter. Only kubeadm is known to do this, so both cases are explored if the installer is unknown.
 */
export function removeLabelsOnUpgrade(world: World, step: ActionStep): void {
  const { kubernetesVersion, controlPlane, networking } = world.inventory();
  const selector = networking?.routeReflectors?.nodeSelector;
  for (const { label: key, by, version } of removedBetween(kubernetesVersion, step.to) ?? []) {
    if (!selector || !(key in selector)) continue;
    const installer = platformOf(world.inventory())?.name;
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
