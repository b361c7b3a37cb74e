import { BALANCER_READER } from '../registry/balancers/reader.js';
import { PLATFORM_READER } from '../registry/platforms/reader.js';
import { connections } from '../read/connections/connections.js';
import type { Adapter } from '../read/fragment.js';
import { hostScript } from '../read/hosts/hosts.js';
import { kubectl } from '../read/kubectl/kubectl.js';
import { native } from '../read/native/native.js';
import { changePlan, drill } from '../runbooks/plan/plan.js';
import { poolDescriptions } from '../read/pools/descriptions.js';
import { kubectlText } from '../read/tables/tables.js';
import { metrics } from '../read/metrics.js';
import { versionTables } from '../read/version-tables.js';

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
