/** Follows ValidatingWebhook.webhook and `application.properties` of strimzi/drain-cleaner 1.6.0. */
import { runsImage } from '../../../kubernetes/pod-templates.js';
import type { Inventory } from '../../../model/inventory.js';
import { type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { type Json, scalarAt, valuesAt } from '../../../model/values.js';
import { containerVariables } from '../../../kubernetes/kept-fields.js';
import { type WorkloadGroup } from '../../../kubernetes/addons/members.js';

const DRAIN_CLEANER_IMAGE = /drain-cleaner/;
const DRAIN_CLEANER_VARIABLES = /^STRIMZI_(?:DENY_EVICTION|DRAIN_(?:KAFKA|ZOOKEEPER|NAMESPACES))$/;
const CONTAINERS = 'spec.template.spec.containers';

export const DRAIN_CLEANER: ResourceRequest = {
  group: 'apps',
  kind: 'Deployment',
  paths: [],
  when: (content) => DRAIN_CLEANER_IMAGE.test(valuesAt(content, `${CONTAINERS}.image`).join()),
};

export const drainCleanerSettings = (container: Json, image: string): Json | undefined =>
  DRAIN_CLEANER_IMAGE.test(image) ? { env: containerVariables(container, DRAIN_CLEANER_VARIABLES) } : undefined;

/** Both `denies` and `legacy` ask the operator to roll the pod. The legacy mode leaves the eviction to the budget. */
export type DrainCleanerMode = 'absent' | 'unknown' | 'denies' | 'legacy';

/** `forbidsEvictions`: the budget allows none, which only the legacy mode needs. It decides if the variables do not. */
export function drainCleanerMode({ name, namespace }: WorkloadGroup, forbidsEvictions: boolean, inventory: Inventory): DrainCleanerMode {
  const cleaner = inventory.workloads.find((workload) => runsImage(workload, DRAIN_CLEANER_IMAGE));
  const knowsWebhooks = !inventory.unsaid?.has('webhooks');
  if (!knowsWebhooks && !cleaner) return 'unknown';
  if (cleaner?.replicas === 0 || (knowsWebhooks && !inventory.webhooks.some((webhook) => webhook.name.includes('drain-cleaner'))))
    return 'absent';

  const variables = valuesAt(resourcesOf(inventory, DRAIN_CLEANER)[0]?.content, `${CONTAINERS}.env`);
  const variable = (suffix: string): string | undefined =>
    scalarAt(
      variables.find((one) => scalarAt(one, 'name') === `STRIMZI_${suffix}`),
      'value',
    )?.toLowerCase();
  const watched = variable('DRAIN_NAMESPACES')?.match(/[\w-]+/g);
  if (variable(name.endsWith('-kafka') ? 'DRAIN_KAFKA' : 'DRAIN_ZOOKEEPER') === 'false' || watched?.includes(namespace ?? '') === false)
    return 'absent';
  // Denial was added in 1.1.0.
  if (cleaner && runsImage(cleaner, /drain-cleaner:(?:0|1\.0)\./)) return 'legacy';
  const denies = variable('DENY_EVICTION');
  return (denies === undefined ? !forbidsEvictions : denies !== 'false') ? 'denies' : 'legacy';
}
