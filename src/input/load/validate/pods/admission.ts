/** Doubts about the webhooks and admission policies that can stop a drain. */
import type { Finding } from '../../../../model/finding.js';
import { identified } from '../../../../model/wording.js';
import { unusedInput } from '../../../read/explain/problem.js';
import { qualifiedName } from '../../../../model/resource.js';
import { servicesById } from '../../../../kubernetes/dependencies/objects.js';
import { backendsOf } from '../../../../kubernetes/dependencies/selected-pods.js';
import { canStopEvictions, failsClosed, seesCordonOf, seesEvictionsOf } from '../../../../kubernetes/maintenance-webhooks.js';
import type { Inventory, Webhook, Workload } from '../../../../model/inventory.js';
import { placeOf } from '../../../../model/place.js';
import { registered } from '../../../../model/registry.js';
import { admissionPoliciesOf } from '../../../read/kubectl/admission-policies.js';

/** Whether the input shows that a webhook fails closed and has no Ready pod. */
function rejectsAllRequests(inventory: Inventory, webhook: Webhook): boolean {
  if (webhook.service === undefined || !failsClosed(webhook)) return false;
  const service = servicesById(inventory).get(`Service ${webhook.service}`);
  if (!service) return inventory.listedKinds?.has('Service') === true;
  const backends = backendsOf(inventory, service);
  return (
    backends.length > 0 && backends.every(({ workload, pods }) => pods?.every(({ ready }) => ready === false) ?? workload.replicas === 0)
  );
}

/** Undefined if the webhook may refuse any eviction that it sees. */
function guardedBy(inventory: Inventory, webhook: Webhook): readonly Workload[] | undefined {
  if (rejectsAllRequests(inventory, webhook)) return undefined;
  const addon = registered('addons').find(({ evictionAdmission }) => evictionAdmission?.isOwn(webhook.name, inventory));
  return addon?.evictionAdmission?.guarded(inventory);
}

function evictionDoubt(inventory: Inventory, noun: string, webhook: Webhook, bindings: readonly Webhook[]): Finding[] {
  const matching = canStopEvictions(webhook) ? bindings.filter(canStopEvictions) : [];
  if (matching.length === 0) return [];
  const guarded = guardedBy(inventory, webhook);
  const selected = (guarded ?? inventory.workloads).filter(
    (workload) =>
      seesEvictionsOf(inventory, webhook, workload) && matching.some((binding) => seesEvictionsOf(inventory, binding, workload)),
  );
  const arePodsUnknown = !guarded && inventory.workloads.length === 0;
  if (selected.length === 0 && !arePodsUnknown) return [];
  const text = `${noun} ${webhook.name} can refuse evictions, and its answer is not simulated`;
  return [
    unusedInput(
      'input/ignored',
      placeOf(webhook),
      identified(text, 'pods/eviction-admission', noun, webhook.name),
      'matches pods/eviction',
      {
        doubt: { through: 'eviction', ...(!arePodsUnknown && { workloads: selected.map(qualifiedName) }) },
        remediation: `check that the ${noun} admits the eviction of these pods, then suppress this warning with a reason`,
      },
    ),
  ];
}

function cordonDoubt(inventory: Inventory, webhook: Webhook): Finding[] {
  const nodes = inventory.nodes.filter((node) => seesCordonOf(webhook, node)).map(({ name }) => name);
  if (nodes.length === 0 || !rejectsAllRequests(inventory, webhook)) return [];
  const text = `webhook ${webhook.name} fails closed and has no Ready pod, so a drain may fail to cordon its node`;
  return [
    unusedInput('input/ignored', placeOf(webhook), identified(text, 'pods/cordon-admission', webhook.name), 'matches updates of Nodes', {
      doubt: { nodes, through: 'eviction' },
      remediation: `restore the pods of Service ${webhook.service} first`,
    }),
  ];
}

export const admissionDoubts = (inventory: Inventory): Finding[] => [
  ...inventory.webhooks.flatMap((webhook) => [
    ...evictionDoubt(inventory, 'webhook', webhook, [webhook]),
    ...cordonDoubt(inventory, webhook),
  ]),
  ...admissionPoliciesOf(inventory).flatMap(({ policy, bindings }) =>
    evictionDoubt(inventory, 'ValidatingAdmissionPolicy', policy, bindings),
  ),
];
