/** Admission webhooks, aggregated APIs, conversion webhooks, and custom resources. */
import type { ClusterObject } from '../../../model/cluster-object.js';
import type { Inventory, Webhook, Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { interceptsPodCreation } from '../../webhooks.js';
import type { Edge } from '../../../model/edge.js';
import { isCustomGroup, workloadId } from '../entity.js';
import { type EntityId } from '../../../model/edge.js';
import { objectsOfKind, referenceEdges, servicesById } from '../objects.js';
import { backendsOf, workloadsIn } from '../selected-pods.js';

export const webhookId = ({ kind, name }: Webhook): EntityId => `${kind ?? ''}Webhook ${name}`;

/** Namespaces whose workloads have nothing to do with each other. */
const SHARED: ReadonlySet<string> = new Set(['default', 'kube-system']);

/**
 * The workloads that answer for a webhook's Service (`namespace/name`). If the input does not show its pods, they are guessed: the
 * workload of the same name, or all workloads of a namespace of its own.
 */
export function webhookBackends(
  inventory: Inventory,
  service: string,
): { readonly workloads: readonly Workload[]; readonly isGuess: boolean } {
  const known = servicesById(inventory).get(`Service ${service}`);
  const selected = known ? backendsOf(inventory, known).map(({ workload }) => workload) : [];
  if (selected.length > 0) return { workloads: selected, isGuess: false };
  const [namespace = '', name] = service.split('/');
  const all = workloadsIn(inventory, namespace);
  const named = all.filter((workload) => workload.name === name);
  return { workloads: named.length > 0 || SHARED.has(namespace) ? named : all, isGuess: true };
}

/** The edges that `selection` cannot give, because the Service or its pods are not in the input. */
function guessedBackendEdges(inventory: Inventory): Edge[] {
  return [...new Set(inventory.webhooks.flatMap(({ service }) => service ?? []))].flatMap((service) => {
    const { workloads, isGuess } = webhookBackends(inventory, service);
    if (!isGuess || servicesById(inventory).get(`Service ${service}`)?.selector) return [];
    const common = { from: `Service ${service}`, type: 'selection', when: 'run', basis: 'inferred', anyOf: 'endpoints' } as const;
    return workloads.map((one) => ({ ...common, to: workloadId(one), via: 'guessed from its name or namespace', place: placeOf(one) }));
  });
}

export const apiExtensionEdges = (inventory: Inventory): Edge[] => [
  ...referenceEdges(inventory, ['api-extension']),
  ...inventory.webhooks.flatMap((webhook) => webhookEdges(inventory, webhook)),
  ...guessedBackendEdges(inventory),
  ...customResourceEdges(inventory),
];

function webhookEdges(inventory: Inventory, webhook: Webhook): Edge[] {
  if (webhook.service === undefined) return [];
  const id = webhookId(webhook);
  const type = 'api-extension';
  const optional = webhook.failurePolicy === 'Ignore' && { optional: true as const };
  const admitted = inventory.workloads.flatMap((workload): Edge[] => {
    const { known, likely } = interceptsPodCreation(inventory, webhook, workload.namespace ?? 'default', workload.labels);
    if (!likely) return [];
    const basis = known ? 'stated' : 'inferred';
    return [
      {
        from: workloadId(workload),
        to: id,
        type,
        when: 'start',
        basis,
        via: 'admits its pods',
        place: placeOf(webhook, 'name'),
        ...optional,
      },
    ];
  });
  const via = `clientConfig, failurePolicy ${webhook.failurePolicy ?? 'Fail'}`;
  const to = `Service ${webhook.service}`;
  return [{ from: id, to, type, when: 'request', basis: 'stated', via, place: placeOf(webhook, 'service'), ...optional }, ...admitted];
}

/** Deleting a CustomResourceDefinition deletes its objects. One that the input lacks is named as kubectl would guess. */
function customResourceEdges(inventory: Inventory): Edge[] {
  const definitions = new Map(objectsOfKind(inventory, 'CustomResourceDefinition').map(({ defines, id }) => [defines, id]));
  return [...(inventory.objects?.values() ?? [])]
    .filter(({ group }) => isCustomGroup(group))
    .map((object) => ({
      from: object.id,
      to: definitions.get(object.kind) ?? guessDefinition(object),
      type: 'api-extension',
      when: 'request',
      basis: definitions.has(object.kind) ? 'stated' : 'inferred',
      via: 'kind',
      place: placeOf(object, 'kind'),
    }));
}

function guessDefinition({ kind, group }: ClusterObject): EntityId {
  const singular = kind.slice(0, kind.indexOf('.')).toLowerCase();
  const plural = /(?:s|x|ch)$/.test(singular) ? `${singular}es` : singular.replace(/([^aeiou])y$/, '$1ie') + 's';
  return `CustomResourceDefinition ${plural}.${group}`;
}
