/** The fields are those in the examples of MicrosoftDocs/azure-aks-docs. */
import { cloudQuery, poolNames, versionPart } from '../../../input/runbooks/cluster/clouds.js';
import type { Queries } from '../../../input/runbooks/cluster/view.js';
import { poolLabelsOf } from '../../../kubernetes/platforms/rollouts.js';
import { AGENT_POOLS } from './platform.js';

export const queries: Queries = {
  az: cloudQuery('json', {
    'aks nodepool list': (inventory) => poolNames(inventory, poolLabelsOf(AGENT_POOLS)).map((name) => ({ name })),
    'aks show': (inventory) => ({ kubernetesVersion: versionPart(inventory, /\d+\.\d+\.\d+/) }),
  }),
};
