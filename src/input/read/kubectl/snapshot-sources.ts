/** What the sources of a snapshot mean for the dependency graph. */
import { entityId, entityKind } from '../../../kubernetes/dependencies/entity.js';
import type { Fragment } from '../fragment.js';
import { evidence } from '../../../model/remarks.js';
import { child, type Cursor, placeAt, texts } from '../../../model/cursor.js';
import type { Draft } from './draft.js';
import { listableKinds } from './kinds.js';
import { requestedKinds } from './requested-kinds.js';

/** Sources of which a snapshot holds only the names, under `names`. */
export const NAME_SOURCES = { ConfigMap: 'configmap-names', Secret: 'secret-names' } as const;

/** Whether a source only adds dependencies or details of an add-on. Earlier roles forbid these, which must not fail a pipeline. */
export const isGraphSource = (name: string): boolean =>
  listableKinds().some((kind) => kind.name === name && kind.supplementary) ||
  requestedKinds().some(({ plural, group, supplementary }) => supplementary && `${plural}.${group}` === name) ||
  name.endsWith('/kubernetes-services-endpoint');

export function readGraphSources(snapshot: Cursor, sources: Cursor, draft: Draft): Pick<Fragment, 'listedKinds' | 'lacksReferences'> {
  const isComplete = (name: string): boolean => ['collected', 'empty', 'not-served'].includes(String(sources.value[name]));
  const listedKinds = [
    ...listableKinds().flatMap(({ name, group, kind, provesAbsence }) =>
      provesAbsence && isComplete(name) ? entityKind(group, kind) : [],
    ),
    ...Object.entries(NAME_SOURCES).flatMap(([kind, name]) => (isComplete(name) ? kind : [])),
  ];
  readNames(snapshot, draft);
  if (Object.hasOwn(sources.value, 'jobs.batch')) return { listedKinds };
  draft.remarks.add({
    rule: 'input/ignored',
    severity: 'info',
    key: 'snapshot without references',
    irrelevant: 'all that the snapshot has is used',
    message: 'this snapshot predates dependency data, such as routes and Jobs: run premortem collect again',
    evidence: [evidence(placeAt(snapshot, 'collectedAt'), 'collected by an earlier version')],
    remediation:
      'update the role from docs/reference/snapshots.md and run premortem collect again, which adds Jobs, APIServices, conversion webhooks, routes, NetworkPolicies, revisions, release ownership and what pods refer to',
  });
  return { listedKinds, lacksReferences: true };
}

function readNames(snapshot: Cursor, { objects }: Draft): void {
  const names = child(snapshot, 'names');
  if (!names) return;
  const known = new Set(objects.map(({ id }) => id));
  for (const kind of Object.keys(NAME_SOURCES))
    texts(names, kind).forEach((path, index) => {
      const [namespace = '', name = ''] = path.split('/');
      const id = entityId(kind, namespace, name);
      if (!known.has(id)) objects.push({ id, kind, group: '', namespace, name, references: [], at: placeAt(names, `${kind}/${index}`) });
    });
}
