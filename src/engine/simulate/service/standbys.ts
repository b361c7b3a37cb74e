/**
 * The workloads to which the role label of a Service may move. Some operators run each member of a database as its own Deployment, and
 * put the role on the pods (CrunchyData/postgres-operator#3014).
 */
import { splitImage } from '../../../kubernetes/image-tags.js';
import { hasLabels } from '../../../kubernetes/selector.js';
import type { Inventory, Service } from '../../../model/inventory.js';
import type { WorkloadFacts } from '../workload/facts.js';
import { workloadOfFacts } from '../workload/serving.js';
import { CONTROLLER_LABEL } from './selection.js';

/** The keys of a selector that a workload's template lacks, and that something therefore sets on its running pods. */
const roleKeysOf = ({ selector = {} }: Service, { labels }: WorkloadFacts): string[] =>
  Object.keys(selector).filter((key) => labels !== undefined && labels[key] === undefined && !CONTROLLER_LABEL.test(key));

const repositoriesOf = (inventory: Inventory, facts: WorkloadFacts): string[] =>
  (workloadOfFacts(inventory, facts)?.images ?? []).map((image) => splitImage(image).repository);

/** A pooler or a backup server may have the other labels too, so a standby must also run the same main image. */
export function standbysOf(
  inventory: Inventory,
  service: Service,
  primary: WorkloadFacts,
  candidates: readonly WorkloadFacts[],
): WorkloadFacts[] {
  const roleKeys = roleKeysOf(service, primary);
  if (roleKeys.length === 0) return [];
  const fixed = Object.entries(service.selector!).filter(([key]) => !roleKeys.includes(key));
  if (fixed.length === 0) return [];
  const [image] = repositoriesOf(inventory, primary);
  return candidates.filter(
    (other) =>
      other !== primary &&
      hasLabels(other.labels, Object.fromEntries(fixed)) &&
      roleKeys.every((key) => other.labels![key] === undefined) &&
      other.pods.some(({ ready }) => ready !== false) &&
      repositoriesOf(inventory, other)[0] === image,
  );
}
