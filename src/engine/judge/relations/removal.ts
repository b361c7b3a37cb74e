import { installerOf } from '../../../kubernetes/platforms/detect.js';
import { placeOf } from '../../../model/place.js';
import { roleRenamesBetween } from '../../../kubernetes/platforms/node-role-changes.js';
import { clusterUpgradesIn } from '../facts/upgrades.js';
import { relation, type Row } from '../relation.js';

const fields = {
  step: { type: 'string', what: "the step's id" },
  label: { type: 'string', what: 'the removed label', fact: 'kubernetesVersion' },
  version: { type: 'string', what: 'the first version whose upgrade does so', fact: 'kubernetesVersion' },
  by: { type: 'string', what: 'the installer that makes the change: kubeadm, ...', fact: 'kubernetesVersion' },
  instead: { type: 'string', what: 'the replacement label', fact: 'kubernetesVersion' },
  applies: { type: 'bool', what: 'whether the cluster uses that installer', fact: 'controlPlane/installer' },
} as const;

export const removal = relation({
  name: 'removal',
  what: 'A node label removed by a control-plane upgrade.',
  example: 'removal.applies && removal.version == "1.24"',
  fields,
  rows({ inventory, whole, ...own }) {
    const places = { applies: inventory.controlPlane ? placeOf(inventory.controlPlane, 'installer') : placeOf(inventory, 'controlPlane') };
    // The first upgrade to a version removes the label from every node.
    const seen = new Set<string | undefined>();
    const first = (label?: string): boolean => !seen.has(label) && seen.add(label) !== undefined;
    return clusterUpgradesIn((whole ?? own).timeline.steps, inventory).flatMap((step): Row<typeof fields>[] => {
      const installer = installerOf(inventory);
      const common = { place: placeOf(step, 'to'), of: step.id, steps: [step.id] };
      const unknownValues = { step: step.id, label: undefined, version: undefined, by: undefined, instead: undefined, applies: undefined };
      const removed = roleRenamesBetween(inventory.kubernetesVersion, step.to);
      // Without the current version, the removed labels are unknown.
      if (!removed)
        return !first() ? [] : [{ ...common, values: unknownValues, places: placesOfUnknowns(placeOf(inventory, 'kubernetesVersion')) }];
      return removed
        .filter(({ former }) => first(former))
        .map(({ former: label, current: instead, version, by }) => ({
          ...common,
          values: { step: step.id, label, version, by, instead, applies: installer === undefined ? undefined : installer === by },
          places,
        }));
    });
  },
});

const placesOfUnknowns = (place: ReturnType<typeof placeOf>) => ({ label: place, version: place, by: place, instead: place });
