import type { Finding } from '../../../../model/finding.js';
import { identified } from '../../../../model/wording.js';
import { unusedInput } from '../../../read/explain/problem.js';
import { qualifiedName } from '../../../../model/resource.js';
import { movedDataOf } from '../../../../kubernetes/software/moved-data.js';
import { DECLARING_ANNOTATIONS } from '../../../../model/declaration.js';
import type { Inventory } from '../../../../model/inventory.js';
import { placeOf } from '../../../../model/place.js';

/** One doubt for each workload whose data may not outlast its pod. Data that is known to stay on its node is simulated. */
export const dataDoubts = (inventory: Inventory): Finding[] =>
  inventory.workloads.flatMap((workload) => {
    const data = movedDataOf(inventory, workload);
    if (!data || data.staysOnNode) return [];
    const name = qualifiedName(workload);
    const predicate = `may keep data in ${data.where}, which is not known to outlast the pod`;
    return unusedInput(
      'input/ignored',
      placeOf(workload, 'volumes'),
      identified(`a pod of ${name} ${predicate}`, 'pods/data', name),
      'may not keep the data',
      {
        doubt: { workloads: [name], dataLoss: ['a pod of', predicate] },
        remediation: `move the data to a PersistentVolumeClaim, or annotate the workload with ${DECLARING_ANNOTATIONS.losesData}: "false" if a new pod loses nothing`,
      },
    );
  });
