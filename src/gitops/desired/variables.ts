import { type DesiredObject, isWorkload, kindOf } from '../../input/read/desired-object.js';
import { listAt, pick, recordAt, valueAt } from '../../model/values.js';

/** Whether a `${VARIABLE}` remains in a field that decides where pods run or whether they can be evicted. */
export function hasUnresolvedVariables(object: DesiredObject): boolean {
  if (!isWorkload(object) && kindOf(object) !== 'PodDisruptionBudget') return false;
  const pod = recordAt(object.value, 'spec.template.spec');
  const fields = [
    pick(recordAt(object.value, 'metadata'), ['name', 'namespace']),
    pick(recordAt(object.value, 'spec'), ['replicas', 'minAvailable', 'maxUnavailable']),
    pick(pod, ['nodeSelector', 'affinity', 'tolerations']),
    listAt(pod, 'containers').map((container) => valueAt(container, 'resources')),
  ];
  return /\$\{|\{\{/.test(JSON.stringify(fields));
}
