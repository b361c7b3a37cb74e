/** Reads `helmReleases` of a snapshot. Helm cannot upgrade a release whose stored manifest has an API version that is no longer served. */
import type { Fragment } from '../fragment.js';
import { stringOf } from '../../../model/values.js';
import { removableApi } from './api-uses.js';
import { children, type Cursor, placeAt } from '../../../model/cursor.js';
import type { Draft } from './draft.js';

export const HELM_SOURCE = 'helm-releases';

export interface HelmRelease {
  readonly namespace: string;
  readonly name: string;
  readonly revision: number;
  /** Absent if the release could not be decoded. */
  readonly objects?: readonly { readonly apiVersion: string; readonly kind: string; readonly name: string }[];
}

export function readHelmReleases(snapshot: Cursor, draft: Draft): Pick<Fragment, 'helmReleases'> {
  if (!Array.isArray(snapshot.value.helmReleases)) return {};
  const releases = children(snapshot, 'helmReleases').map((release) => {
    const name = `${stringOf(release.value.namespace)}/${stringOf(release.value.name)}`;
    for (const object of children(release, 'objects')) {
      const { apiVersion, kind, name: own } = object.value;
      const [api, place] = [removableApi(stringOf(apiVersion), stringOf(kind), draft), placeAt(object, 'apiVersion')];
      if (api === undefined) continue;
      const at = { ...place, fields: { '': place } };
      draft.apiUses.push({ api, how: 'helm', object: `${stringOf(kind)} ${stringOf(own)}`.trim(), by: name, at });
    }
    return { name, isDecoded: Array.isArray(release.value.objects) };
  });
  return { helmReleases: releases };
}
