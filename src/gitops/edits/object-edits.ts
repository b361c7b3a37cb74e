/** Turns a request into each object before and after it. */
import {
  apiGroupOf,
  type DesiredObject,
  isWorkload,
  keyOf,
  kindOf,
  nameOf,
  generatedPlace,
  withDefaultNamespace,
} from '../../input/read/desired-object.js';
import type { NamedObject, EditingStep, EditRequest } from '../../input/runbooks/objects/request.js';
import { isCustomGroup } from '../../kubernetes/dependencies/entity.js';
import { kindNamed } from '../../kubernetes/dependencies/object-name.js';
import { type Json, lookUp, textAt } from '../../model/values.js';
import { changedFields } from '../desired/changed-fields.js';
import { isPodAutoscaler, scaleTargetOf } from '../desired/replicas.js';
import { storedForm } from '../stored/stored-form.js';
import { afterWrite } from './history.js';
import { type EditedObject, type LiveObjects, type OpenedObject, opened } from './live-object.js';
import { manifestEdit } from './manifest-edits.js';
import { compared, type Update } from './partial-objects.js';
import { canBeOrphaned } from './orphans.js';
import { rolledBack } from './revisions.js';

/** Short names from `kubectl api-resources`, for the kinds that the dependency graph does not name. */
const SHORT_NAMES: Readonly<Record<string, string>> = { pdb: 'PodDisruptionBudget', hpa: 'HorizontalPodAutoscaler' };

export function isNamed(object: Pick<DesiredObject, 'value'>, { kind, name }: NamedObject): boolean {
  if (nameOf(object) !== name || isCustomGroup(apiGroupOf(object))) return false;
  const [word = '', ...group] = kind.toLowerCase().split('.');
  if (group.length > 0 && (apiGroupOf(object) === '' || !group.join('.').endsWith(apiGroupOf(object)))) return false;
  const wanted = kindNamed(word) ?? lookUp(SHORT_NAMES, word) ?? word.replace(/s$/, '');
  return wanted.toLowerCase() === kindOf(object).toLowerCase();
}

const hasNamespace = (object: Pick<DesiredObject, 'value'>): boolean => keyOf(object).includes('/');

/** The namespace of the kubeconfig context is unknown, so the objects of the same names decide. Undefined if they disagree. */
function namespaceFor(request: EditRequest, objects: LiveObjects): { name: string; isGuess: boolean } | undefined {
  if (request.namespace !== undefined) return { name: request.namespace, isGuess: false };
  const lacksNamespace = (value: Json): boolean => hasNamespace({ value }) && textAt(value, 'metadata.namespace') === undefined;
  const open = 'manifests' in request ? request.manifests.filter(lacksNamespace) : [];
  const named = 'named' in request ? request.named : open.map((value) => ({ kind: kindOf({ value }), name: nameOf({ value }) }));
  const namesakes = [...objects.values()].filter((object) => hasNamespace(object) && named.some((one) => isNamed(object, one)));
  const [name, other] = new Set(namesakes.map((object) => textAt(object.value, 'metadata.namespace') ?? 'default'));
  if (other !== undefined) return undefined;
  return name === undefined ? { name: 'default', isGuess: open.length > 0 } : { name, isGuess: name !== 'default' };
}

/** The managers of `kubectl patch`, `set` and `scale` differ, but none of them is that of an apply. */
const PATCH_MANAGER = 'kubectl-patch';

function patchEdit(live: OpenedObject, change: Update, declare: (value: Json) => DesiredObject): EditedObject | undefined {
  const key = keyOf(live);
  const comparison = compared(live, change, undefined);
  if (!comparison || keyOf(comparison.after) !== key) return undefined;
  const { value } = comparison.after;
  // Without a record, it is unknown whether the patch removes a field that the snapshot has dropped.
  const mayHideChange = live.snapshot && !live.dropped && isWorkload(live);
  if (mayHideChange && changedFields(storedForm(live.value), storedForm(value)).length === 0) return undefined;
  const history = afterWrite(live.history, PATCH_MANAGER, live.value, value);
  return { ...comparison, key, after: { ...comparison.after, ...declare(value), history } };
}

function editsIn(namespace: string, request: EditRequest, objects: LiveObjects, step: EditingStep): (EditedObject | undefined)[] {
  const declare = (value: Json): DesiredObject => ({
    value,
    place: generatedPlace(step.place, value),
    inputs: [step.place.file],
    owners: [],
  });
  const isInNamespace = (object: DesiredObject): boolean => !hasNamespace(object) || keyOf(object).includes(` ${namespace}/`);
  if ('manifests' in request)
    return request.manifests.map((value) => {
      const declared = withDefaultNamespace(declare(value), hasNamespace({ value }) ? namespace : undefined);
      // kubectl refuses an object of another namespace than that of its flag.
      if (request.namespace !== undefined && !isInNamespace(declared)) return undefined;
      const live = objects.get(keyOf(declared));
      const isAutoscaled = (): boolean =>
        [...objects.values()].some((one) => isPodAutoscaler(one) && scaleTargetOf(one) === keyOf(declared));
      return manifestEdit(request, declared, live && opened(live), { isAutoscaled, followsDisruption: step.followsDisruption });
    });
  return request.named.map((name) => {
    const before = [...objects.values()].find((object) => isNamed(object, name) && isInNamespace(object));
    if (!before || before.orphanedAt) return undefined;
    const key = keyOf(before);
    if (request.verb === 'delete') return { key, before, after: undefined };
    if (request.verb === 'orphan') return canBeOrphaned(before) ? { key, before, after: { ...before, orphanedAt: step.place } } : undefined;
    const live = opened(before);
    if (request.verb === 'patch') return patchEdit(live, request.change, declare);
    const edit = patchEdit(live, (value) => rolledBack({ ...live, value }, objects), declare);
    // The earlier revision has the fields that the snapshot has dropped too.
    return edit?.after && { ...edit, uncompared: [], after: { ...edit.after, dropped: live.dropped } };
  });
}

/** Undefined unless the result is known for every object. Findings about the new versions point at the step. */
export function editedObjectsOf(request: EditRequest, objects: LiveObjects, step: EditingStep): EditedObject[] | undefined {
  const namespace = namespaceFor(request, objects);
  const edits = namespace && editsIn(namespace.name, request, objects, step);
  if (!namespace || !edits?.every((edit) => edit !== undefined)) return undefined;
  const guess = `whether the kubeconfig context has the namespace ${namespace.name}`;
  return namespace.isGuess ? edits.map((edit) => ({ ...edit, guesses: [guess, ...(edit.guesses ?? [])] })) : edits;
}
