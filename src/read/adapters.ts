import { BALANCER_READER } from '../generated/balancers/reader.js';
import { PLATFORM_READER } from '../generated/platforms/reader.js';
import { connections } from './connections/connections.js';
import type { Adapter } from './fragment.js';
import { hostScript } from './hosts/hosts.js';
import { kubectl } from './kubectl/kubectl.js';
import { native } from './native/native.js';
import { changePlan, drill } from './plan/plan.js';
import { poolDescriptions } from './pools/descriptions.js';
import { kubectlText } from './tables/tables.js';
import { metrics } from './metrics.js';
import { versionTables } from './version-tables.js';

/** The input formats, in the order in which they are tried. */
export const ADAPTERS: readonly Adapter[] = [
  native,
  changePlan,
  drill,
  versionTables,
  kubectlText,
  hostScript,
  ...PLATFORM_READER.flatMap(({ adapters = [] }) => adapters),
  metrics,
  connections,
  poolDescriptions,
  ...BALANCER_READER.flatMap(({ adapters }) => adapters),
  kubectl,
];
