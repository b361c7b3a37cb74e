/** A script that works on its own host while it has one node drained runs on that node. */
import { hasTrait } from '../../../model/actions.js';
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import { roleInHostName } from '../../runbooks/host-roles.js';
import { actsOnControlPlane, isNodeObject, stops } from './hosts.js';
import type { HostUse, Trial } from './trial.js';

export const OWN_HOST = 'HOSTNAME';

export const asksForOwnHost = ({ findings }: Trial): boolean =>
  findings.some(({ asks = [] }) => asks.some((ask) => ask.startsWith(`${OWN_HOST}=`)));

/** The only Node object of a runbook. One that connects to that node runs elsewhere. */
function soleNode({ uses }: Trial): string | undefined {
  const [node, other] = uses.filter(isNodeObject);
  return node && !other && node.commands.length === 0 && !node.steps.some(stops) ? node.name : undefined;
}

function worksWhileCordoned({ steps }: HostUse): boolean {
  const start = steps.findIndex(({ action }) => hasTrait(action, 'cordons'));
  const end = steps.findLastIndex(({ action }) => hasTrait(action, 'clearsCordon'));
  return start >= 0 && steps.slice(start, end > start ? end : undefined).some(stops);
}

/** What the runbook does with its own node, if it has one. `readOn` reads it as if it ran on a node. */
export function ownNodeIn(trial: Trial, readOn: (node: string) => Trial): HostUse | undefined {
  const node = soleNode(trial);
  const use = node === undefined ? undefined : readOn(node).uses.find(({ name }) => name === node);
  if (!use || !worksWhileCordoned(use)) return undefined;
  const isNamedWorker = !namesInventedObject(use.name) && roleInHostName(use.name) === 'worker';
  return isNamedWorker && actsOnControlPlane(use) ? undefined : use;
}
