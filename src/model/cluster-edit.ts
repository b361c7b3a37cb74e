/** What an edit of Kubernetes objects changes in an inventory. `gitops/edits/` derives it from the objects before and after. */
import type { ClusterObject, LabelMap } from './cluster-object.js';
import { type Dns, type Inventory, type Service, type Webhook, type Workload, workloadPath } from './inventory.js';
import { memoize } from './memoize.js';
import { type Resource, qualifiedKind, qualifiedName } from './resource.js';
import { omit, pick } from './values.js';

export interface WorkloadEdit {
  /** The workload after the edit. */
  readonly workload: Workload;
  /** The fields that the edit sets or removes. The others keep what earlier steps have made of them. */
  readonly fields: readonly (keyof Workload)[];
  readonly isCreated: boolean;
  readonly hasNewTemplate: boolean;
  /** Names the new template. Pods that were created with a template of that name stay. */
  readonly revision?: string;
  /** The snapshot lacks a part of the old template, so the new one may be the same. */
  readonly mayKeepTemplate?: true;
}

/** The name of the template that a workload has before the first step. Later ones have the id of their step. */
export const FIRST_REVISION = '';

/** Items by their identity. Undefined removes an item. */
export type Replacements<T> = ReadonlyMap<string, T | undefined>;

/** `kubectl label` for the pods that exist at its step. Without names and a selector, it is for all pods of the namespace. */
export interface PodLabelEdit {
  readonly namespace: string;
  readonly names: readonly string[];
  readonly selector?: string;
  readonly added: LabelMap;
  readonly removed: readonly string[];
  readonly overwrites: boolean;
}

export interface ClusterEdit {
  readonly workloads: readonly WorkloadEdit[];
  readonly dns: Partial<Dns>;
  readonly webhooks: Replacements<Webhook>;
  readonly services: Replacements<Service>;
  readonly resources: Replacements<Resource>;
  readonly objects: Replacements<ClusterObject>;
  readonly podLabels?: PodLabelEdit;
}

export const NO_EDIT: ClusterEdit = {
  workloads: [],
  dns: {},
  webhooks: new Map(),
  services: new Map(),
  resources: new Map(),
  objects: new Map(),
};

export const webhookIdentity = ({ kind = 'Validating', name }: Webhook): string => `${kind}/${name}`;
export const resourceIdentity = (resource: Resource): string => `${qualifiedKind(resource)} ${qualifiedName(resource)}`;

function replaced<T>(items: readonly T[], replacements: Replacements<T>, identityOf: (item: T) => string): readonly T[] {
  if (replacements.size === 0) return items;
  const kept = items.filter((item) => !replacements.has(identityOf(item)));
  return [...kept, ...replacements.values()].filter((item) => item !== undefined);
}

function editedWorkloads(workloads: readonly Workload[], edits: readonly WorkloadEdit[]): Workload[] {
  const byPath = new Map(workloads.map((workload) => [workloadPath(workload), workload]));
  for (const { workload, fields } of edits) {
    const current = byPath.get(workloadPath(workload)) ?? workload;
    byPath.set(workloadPath(workload), { ...omit(current, fields), ...pick(workload, fields) } as Workload);
  }
  return [...byPath.values()];
}

const editorOf = memoize((inventory: Inventory) =>
  memoize((edit: ClusterEdit): Inventory => {
    const objects = replaced([...(inventory.objects?.values() ?? [])], edit.objects, ({ id }) => id);
    return {
      ...inventory,
      workloads: editedWorkloads(inventory.workloads, edit.workloads),
      ...(inventory.dns && { dns: { ...inventory.dns, ...edit.dns } }),
      webhooks: replaced(inventory.webhooks, edit.webhooks, webhookIdentity),
      services: replaced(inventory.services, edit.services, qualifiedName),
      ...(edit.resources.size > 0 && { resources: replaced(inventory.resources ?? [], edit.resources, resourceIdentity) }),
      objects: new Map(objects.map((object) => [object.id, object])),
    };
  }),
);

/** All runs of a plan share the result, and so what is derived from it. */
export const withEdit = (inventory: Inventory, edit: ClusterEdit): Inventory => editorOf(inventory)(edit);
