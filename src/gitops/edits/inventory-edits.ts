/** What a request does to the selectors of Services and the labels of pod templates, if the input has no objects but an inventory. */
import { apiGroupOf, kindOf, nameOf } from '../../input/read/desired-object.js';
import type { EditRequest, ManifestVerb } from '../../input/runbooks/objects/request.js';
import { isCustomGroup } from '../../kubernetes/dependencies/entity.js';
import { mergePatched } from '../../kubernetes/patch.js';
import { isLabelKey, isLabelValue } from '../../kubernetes/selector.js';
import { type LabelMap } from '../../model/cluster-object.js';
import { type ClusterEdit, NO_EDIT, type WorkloadEdit } from '../../model/cluster-edit.js';
import type { Inventory, Service, Workload } from '../../model/inventory.js';
import { qualifiedName } from '../../model/resource.js';
import { isEqual, isRecord, type Json, omit, textAt, valueAt } from '../../model/values.js';
import { podEntryOf } from '../references/links.js';
import { isNamed } from './object-edits.js';

/** A Service or a workload, as the object with the one field that is followed. */
interface Sketch {
  readonly value: Json;
  readonly namespace: string;
  readonly path: string;
  readonly edited: (labels: LabelMap) => Service | WorkloadEdit;
}

function serviceSketch(service: Service): Sketch {
  const { name, namespace = 'default', selector } = service;
  return {
    value: { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector } },
    namespace,
    path: 'spec.selector',
    edited: (labels) => ({ ...omit(service, ['endpoints']), selector: labels }),
  };
}

function workloadSketch(workload: Workload): Sketch {
  const { name, namespace = 'default', kind = 'Deployment' } = workload;
  return {
    value: { apiVersion: 'apps/v1', kind, metadata: { name }, spec: { template: { metadata: { labels: workload.labels } } } },
    namespace,
    path: 'spec.template.metadata.labels',
    edited: (labels) => ({ workload: { ...workload, labels }, fields: ['labels'], isCreated: false, hasNewTemplate: true }),
  };
}

/** One object of a request. */
interface Target {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly change: (object: Json) => Json | undefined;
}

/** The last applied manifest is unknown, so an apply is assumed to remove what it omits. A `create` fails if the object exists. */
function writtenBy(verb: ManifestVerb, manifest: Json, object: Json): Json | undefined {
  if (verb === 'create') return undefined;
  return verb === 'merge' ? mergePatched(object, manifest) : manifest;
}

/** Of manifests, only those that may select or create pods count. */
function targetsOf(request: EditRequest): Target[] {
  if (request.verb === 'patch') return request.named.map((named) => ({ ...named, namespace: request.namespace, change: request.change }));
  if (!('manifests' in request) || request.verb === 'delete') return [];
  const relevant = request.manifests.filter(
    (value) => kindOf({ value }) === 'Service' || podEntryOf({ value }) || isCustomGroup(apiGroupOf({ value })),
  );
  return relevant.map((value) => ({
    kind: [kindOf({ value }), apiGroupOf({ value })].filter(Boolean).join('.'),
    name: nameOf({ value }),
    namespace: textAt(value, 'metadata.namespace') ?? request.namespace,
    change: (object) => writtenBy(request.verb, value, object),
  }));
}

function isLabelMap(value: unknown): value is LabelMap {
  const entries = isRecord(value) ? Object.entries(value) : [];
  return entries.length > 0 && entries.every(([key, text]) => isLabelKey(key) && typeof text === 'string' && isLabelValue(text));
}

export interface InventoryEdit {
  readonly edit: ClusterEdit;
  /** The new selector or labels of each object of the request are known. */
  readonly isComplete: boolean;
  /** The namespaces that the kubeconfig context is assumed to have. */
  readonly guessedNamespaces: readonly string[];
}

export function inventoryEditOf(request: EditRequest, { services, workloads }: Inventory): InventoryEdit {
  const targets = targetsOf(request);
  const known = targets.flatMap((target) => {
    const hasName = ({ name }: Service | Workload): boolean => name === target.name;
    const namesakes = [...services.filter(hasName).map(serviceSketch), ...workloads.filter(hasName).map(workloadSketch)];
    const [sketch, other] = namesakes.filter((one) => isNamed(one, target) && (target.namespace ?? one.namespace) === one.namespace);
    if (!sketch || other) return [];
    const before = valueAt(sketch.value, sketch.path);
    const after = valueAt(target.change(sketch.value), sketch.path);
    if (!isLabelMap(before) || !isLabelMap(after)) return [];
    const guess = target.namespace === undefined && sketch.namespace !== 'default' ? sketch.namespace : undefined;
    return [{ result: isEqual(before, after) ? undefined : sketch.edited(after), guess }];
  });
  const results = known.flatMap(({ result }) => result ?? []);
  const edit = {
    ...NO_EDIT,
    workloads: results.filter((one) => 'workload' in one),
    services: new Map(results.filter((one) => 'name' in one).map((service) => [qualifiedName(service), service])),
  };
  const isComplete = known.length === targets.length;
  return { edit, isComplete, guessedNamespaces: known.flatMap(({ guess }) => guess ?? []) };
}
