/** Edits of a workload that is the API's load balancer. The simulation takes it to run, wherever its manifest would place it. */
import { isWorkload, kindOf } from '../../input/read/desired-object.js';
import { quietCursor } from '../../model/cursor.js';
import { firstOf } from '../../model/list.js';
import { registered } from '../../model/registry.js';
import { recordOf, valueAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { fieldNames } from '../desired/changed-fields.js';
import { LISTED } from '../merge/outcome.js';
import { storedChanges } from '../merge/sides.js';

/** Undefined if the object is no such workload, or if its spec stays the same. */
export function whyBalancerIsUnjudged(cluster: ClusterChange, key: string): string | undefined {
  const old = cluster.base.get(key);
  if (!old || !isWorkload(old)) return undefined;
  const spec = quietCursor(recordOf(valueAt(old.value, 'spec.template.spec')));
  if (!registered('balancerPods').some(({ mayFrontApi }) => mayFrontApi(spec))) return undefined;
  const subject = `the ${kindOf(old)} of the API's load balancer`;
  if (!cluster.head.has(key)) return `${subject} is removed`;
  const fields = storedChanges(cluster, key).filter(([first]) => first === 'spec');
  return fields.length > 0 ? `${subject}: ${firstOf(fieldNames(fields), LISTED)}` : undefined;
}
