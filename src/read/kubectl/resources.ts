import { type GroupKind, isSecretKind } from '../../model/resource.js';
import { scalarAt } from '../../model/values.js';
import { PLATFORMS } from '../../platforms/registry.js';
import { placeAt } from './cursor.js';
import type { Draft } from './draft.js';
import { groupOf, type KubeObject } from './objects.js';
import { REQUESTED_KINDS } from './requested-kinds.js';
import { groupBy } from '../../model/group-by.js';

const BY_KIND = groupBy(
  [...REQUESTED_KINDS, ...PLATFORMS.flatMap(({ configurationKinds = [] }) => configurationKinds)],
  ({ kind }) => kind,
);
const FIELDS = { '': 'metadata/name' };

/** Keeps an object if premortem or a rule requested it. Returns whether its kind is in use. */
export function keepResource({ kind, apiVersion, cursor }: KubeObject, draft: Draft): boolean {
  if (!BY_KIND.has(kind) && draft.ruleKinds.length === 0) return false;
  const group = groupOf(apiVersion ?? 'v1');
  if (isSecretKind({ group, kind })) return false;
  const matches = (request: GroupKind): boolean => request.kind === kind && request.group === group;
  const content = cursor.value;
  const requests = BY_KIND.get(kind)?.filter(matches) ?? [];
  const isRequested = draft.ruleKinds.some(matches) || requests.some(({ when }) => when?.(content) ?? true);
  if (!isRequested) return group !== '' && requests.length > 0;
  const name = scalarAt(content, 'metadata.name');
  if (name === undefined) return false;
  const namespace = scalarAt(content, 'metadata.namespace');
  draft.resources.push({ group, kind, name, ...(namespace && { namespace }), content, at: { ...placeAt(cursor), fields: FIELDS } });
  return true;
}
