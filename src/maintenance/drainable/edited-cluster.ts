/** A cluster with patched objects. Workloads, Services and budgets are joined within a namespace, so only the edited namespaces are read again. */
import { indexObjects, type ObjectEdit, type Objects, objectsInFile, withObjectEdits } from '../../advice/catalogue/patches/objects.js';
import { amountsOf, resourcesOf } from '../../kubernetes/quantity.js';
import { originOf, withDeclarations } from '../../model/declared-inventory.js';
import { type Inventory, isDns, type Node, type Workload, workloadPath } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { qualifiedName } from '../../model/resource.js';
import type { Parsed } from '../../input/read/fragment.js';
import { addAmounts, requestsByNode } from '../../engine/simulate/scheduler/state/node-capacity.js';
import { isRecord } from '../../model/values.js';
import { isSmallCluster } from '../drains.js';
import { readFiles } from '../linter.js';
import type { Cluster } from '../cluster.js';

const ownFiles = ({ context, inventory }: Cluster): Parsed[] => context.inputs.parsed.filter(({ file }) => inventory.files.includes(file));

export const objectsOfCluster = memoize((cluster: Cluster): Objects => indexObjects(ownFiles(cluster)));

/** The kinds that make up most of a dump, and say nothing about the workloads of another namespace. */
const NUMEROUS_KINDS: ReadonlySet<string> = new Set(
  'Pod Deployment ReplicaSet StatefulSet Job Service Endpoints EndpointSlice PodDisruptionBudget HorizontalPodAutoscaler'.split(' '),
);

function withRequests(nodes: readonly Node[], removed: readonly Workload[], added: readonly Workload[]): Node[] {
  const [less, more] = [requestsByNode(removed), requestsByNode(added)];
  return nodes.map((node) => {
    if (!node.requested || !(less.has(node.name) || more.has(node.name))) return node;
    const totals = { ...amountsOf(node.requested) };
    addAmounts(totals, less.get(node.name) ?? {}, -1);
    addAmounts(totals, more.get(node.name) ?? {});
    // Without a number of pods, the scheduler counts the listed ones.
    if (node.requested.pods === undefined) delete totals.pods;
    return { ...node, requested: resourcesOf(totals) };
  });
}

/** `whole`, with what `part` has in some namespaces. */
function spliced(whole: Inventory, part: Inventory, namespaces: ReadonlySet<string | undefined>): Inventory {
  const isEdited = ({ namespace }: { readonly namespace?: string | undefined }): boolean => namespaces.has(namespace);
  function replaced<T extends { readonly namespace?: string | undefined }>(
    old: readonly T[],
    next: readonly T[],
    keyOf: (item: T) => string,
  ): T[] {
    const [edited, known] = [new Map(next.filter(isEdited).map((item) => [keyOf(item), item])), new Set(old.filter(isEdited).map(keyOf))];
    const added = [...edited].flatMap(([key, item]) => (known.has(key) ? [] : [item]));
    return [...old.map((item) => (isEdited(item) && edited.get(keyOf(item))) || item), ...added];
  }
  return {
    ...whole,
    nodes: withRequests(whole.nodes, whole.workloads.filter(isEdited), part.workloads.filter(isEdited)),
    workloads: replaced(whole.workloads, part.workloads, workloadPath),
    services: replaced(whole.services, part.services, qualifiedName),
    resources: replaced(whole.resources ?? [], part.resources ?? [], (one) => `${one.group} ${one.kind} ${qualifiedName(one)}`),
    objects: new Map([...(whole.objects ?? []), ...[...(part.objects ?? [])].filter(([, object]) => isEdited(object))]),
  };
}

/** The other items of each list keep their positions. */
function withoutItems(file: Parsed, omitted: ReadonlySet<unknown>): Parsed {
  function reduce(value: unknown): unknown {
    if (!isRecord(value) || !Array.isArray(value.items)) return value;
    return { ...value, items: value.items.map((item) => (omitted.has(item) ? null : reduce(item))) };
  }
  return { ...file, documents: file.documents.map(reduce) };
}

function editedInventory(cluster: Cluster, edits: readonly ObjectEdit[], namespaces: ReadonlySet<string>): Inventory {
  const { context, inventory } = cluster;
  const { name, dns, workloads } = inventory;
  const files = withObjectEdits(context.inputs.parsed, edits);
  const read = (parsed: Parsed[]): Inventory | undefined => readFiles(context, parsed).read.inventories.find((one) => one.name === name);
  const unrelated = new Set<unknown>();
  for (const file of ownFiles(cluster))
    for (const { kind, namespace, value } of objectsInFile(file))
      if (NUMEROUS_KINDS.has(kind) && !namespaces.has(namespace)) unrelated.add(value);
  const reduced = files.map((file) => (inventory.files.includes(file.file) ? withoutItems(file, unrelated) : file));
  // The facts about cluster DNS come from several namespaces.
  const editsDns = dns && workloads.some((one) => namespaces.has(one.namespace ?? 'default') && isDns(one, dns));
  const part = editsDns ? undefined : read(reduced);
  const { declarations: _, ...edited } = part ? spliced(inventory, part, namespaces) : read(files)!;
  return edited;
}

/** The same edits give the same inventory, whose simulations then answer again under another policy. */
const keptInventories = memoize((_: Inventory) => new Map<string, Inventory>());
const MAX_KEPT_INVENTORIES = 24;

/** `namespaces` are those of the edited objects. The result has the files and the doubts of the unedited input. */
export function editedCluster(cluster: Cluster, edits: readonly ObjectEdit[], namespaces: ReadonlySet<string>): Cluster {
  const { inventory } = cluster;
  const kept = keptInventories(originOf(inventory));
  const key = JSON.stringify(edits);
  if (!kept.has(key) && kept.size >= (isSmallCluster(inventory) ? MAX_KEPT_INVENTORIES : 1)) kept.clear();
  const edited = kept.getOrInsertComputed(key, () => editedInventory(cluster, edits, namespaces));
  return { ...cluster, inventory: withDeclarations(edited, inventory.declarations) };
}
