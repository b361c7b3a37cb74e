import { installerOf } from '../../../kubernetes/platforms/detect.js';
import { isControlPlane } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { roleRenamesBetween } from '../../../kubernetes/platforms/node-role-changes.js';
import { clusterUpgradesIn } from '../facts/upgrades.js';
import { relation } from '../relation.js';

const fields = {
  step: { type: 'string', what: "the step's id" },
  taint: { type: 'string', what: 'the taint that it puts on nodes, with the effect NoSchedule' },
  former: { type: 'string', what: 'the existing taint that identifies those nodes' },
  version: { type: 'string', what: 'the first version whose upgrade does so' },
  by: { type: 'string', what: 'the installer that makes the change: kubeadm, ...' },
  applies: { type: 'bool', what: 'whether the cluster uses that installer', fact: 'controlPlane/installer' },
} as const;

export const newTaint = relation({
  name: 'newTaint',
  what: 'A taint added by a control-plane upgrade. No rows if the nodes are known to lack the former taint.',
  example: 'newTaint.former in workload.tolerates && !(newTaint.taint in workload.tolerates)',
  fields,
  rows({ inventory, whole, ...own }) {
    const controlPlane = inventory.nodes.filter(isControlPlane);
    const installer = installerOf(inventory);
    const places = { applies: inventory.controlPlane ? placeOf(inventory.controlPlane, 'installer') : placeOf(inventory, 'controlPlane') };
    // The first upgrade to a version taints every node.
    const seen = new Set<string>();
    return clusterUpgradesIn((whole ?? own).timeline.steps, inventory).flatMap((step) =>
      (roleRenamesBetween(inventory.kubernetesVersion, step.to) ?? [])
        .filter(({ former }) => controlPlane.some(({ taints }) => taints === undefined || taints.some(({ key }) => key === former)))
        .filter(({ current }) => !seen.has(current) && seen.add(current))
        .map(({ current: taint, former, version, by }) => ({
          values: { step: step.id, taint, former, version, by, applies: installer === undefined ? undefined : installer === by },
          place: placeOf(step, 'to'),
          places,
          of: step.id,
          steps: [step.id],
        })),
    );
  },
});
