/** Who notices that a workload without a Service has no Ready pod. */
import { type Inventory, isDns, type Workload } from '../../model/inventory.js';
import { memoizePerKey } from '../../model/memoize.js';
import { hasDataVolume } from '../pod-data.js';
import { runtimeEdgesTo } from './dependents.js';
import { workloadId } from './entity.js';
import { hasCustomOwner, nodeHelpersOf } from './node-helpers.js';
import { containerPortsOf, hasClientHostPort, isPassivePort } from './port-use.js';
import { electsLeader } from '../leader-election.js';

/**
 * `own-node`: it serves only the node that it is bound to, so its absence from a drained node is no downtime. `background`: nothing is
 * known to send it requests, so a short gap is a note. `noticed`: any gap is downtime.
 */
export type WorkloadRole = 'own-node' | 'background' | 'noticed';

/** A tunnel carries requests over connections that it opens itself, which no object shows. This word list is the project's own. */
const CARRIES_TRAFFIC = /(?:^|-)(?:tunnel|vpn|proxy|gateway|ingress|router)(?:-|$)/;

/** Whether clients may reach the pods although no Service selects them. */
function mayHaveClients(inventory: Inventory, workload: Workload): boolean {
  const object = inventory.objects?.get(workloadId(workload));
  if (!object || hasCustomOwner(workload)) return true;
  if (electsLeader(object)) return false;
  const ports = containerPortsOf(inventory, workload);
  const isPassive = ports.length > 0 && ports.every(isPassivePort);
  // Every cluster has a Service, so an input without any says nothing about them.
  if (inventory.services.length === 0 && !isPassive) return true;
  if (object.hostNetwork && object.hasNetworkProbe && !isPassive) return true;
  const servesData = ports.length > 0 && !isPassive && hasDataVolume(workload);
  return servesData || CARRIES_TRAFFIC.test(workload.name);
}

function roleOf(inventory: Inventory, workload: Workload): WorkloadRole {
  const id = workloadId(workload);
  if ((inventory.dns && isDns(workload, inventory.dns)) || runtimeEdgesTo(inventory, id).some(({ from }) => from !== id)) return 'noticed';
  if (nodeHelpersOf(inventory).has(workload)) return 'own-node';
  if (hasClientHostPort(inventory, workload)) return 'noticed';
  if (workload.kind === 'DaemonSet') return 'own-node';
  return mayHaveClients(inventory, workload) ? 'noticed' : 'background';
}

/** `workload` is one of `inventory.workloads`. Its Services are not considered: `serviceAudience` judges those. */
export const workloadRole = memoizePerKey(roleOf);
