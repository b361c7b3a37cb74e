/** home-operations/tuppr `docs/talos-upgrades.md`. Health checks and maintenance windows only delay an upgrade, and are not simulated. */
import { type Inventory, nodesIn } from '../../model/inventory.js';
import { apiGroupOf, kindOf, nameOf } from '../../read/desired-object.js';
import { type Json, numberAt, recordAt, valueAt } from '../../model/values.js';
import type { Rollout, VersionSource } from '../../gitops/versions/declaration.js';
import { selectedNodes } from '../../gitops/versions/node-selector.js';
import { TUPPR_GROUP } from './platform.js';
import { OS_VERSION, upgradeKubernetes, upgradeTalos } from './upgrades.js';

export const tuppr: VersionSource = (document) => {
  if (apiGroupOf(document) !== TUPPR_GROUP) return [];
  const spec = recordAt(document.value, 'spec');
  const common = { tool: 'tuppr', subject: `${kindOf(document)} ${nameOf(document)}`, startsWhenAdded: true };
  return [
    { ...common, scope: 'cluster', field: 'spec.kubernetes.version', rollout: upgradeKubernetes },
    { ...common, ...OS_VERSION, field: 'spec.talos.version', rollout: (_, { inventory }) => upgradeNodes(spec, inventory) },
  ];
};

function upgradeNodes(spec: Json, inventory: Inventory): Rollout {
  const nodes = selectedNodes(inventory, recordAt(spec, 'nodeSelector'));
  if (nodesIn(inventory) === 1) return upgradeTalos(nodes, 1, [], 'talosctl upgrade --drain=false');
  const drains = valueAt(spec, 'drain') !== undefined && valueAt(spec, 'drain.enabled') !== false;
  const flags = {
    ignoreDaemonsets: true,
    deleteEmptydirData: true,
    force: true,
    disableEviction: valueAt(spec, 'drain.disableEviction') === true,
  };
  return upgradeTalos(nodes, numberAt(spec, 'parallelism'), drains ? [{ id: 'drain', action: 'drain', flags }] : []);
}
