import { type ApiObject, numberOf, textOf } from '../../../../input/read/balancers/api-fields.js';
import { known } from '../../../../input/read/draft.js';
import type { Monitor } from './objects.js';

/** The path of a REST object: `fullPath`, else partition, sub-path and name. Undefined without a name. */
export function pathOf(json: ApiObject): string | undefined {
  const full = textOf(json, 'fullPath')?.value;
  if (full?.startsWith('/')) return full;
  const name = full ?? textOf(json, 'name')?.value;
  if (name === undefined) return undefined;
  if (name.startsWith('/')) return name;
  const folder = textOf(json, 'subPath')?.value;
  return `/${textOf(json, 'partition')?.value ?? 'Common'}/${folder === undefined ? '' : `${folder}/`}${name}`;
}

/**
 * The object path in a link: `https://localhost/mgmt/tm/ltm/pool/~Common~k8s?ver=16.1.0` gives `/Common/k8s`. A member's link gives its
 * pool.
 */
export function linkedPath(link: string): string | undefined {
  const found = /\/mgmt\/tm\/ltm\/(?:pool|virtual|node|(?:profile|monitor)\/[^/]+)\/([^/?#]+)/.exec(link)?.[1];
  return found?.replaceAll('~', '/').replaceAll('%20', ' ');
}

/** The times of a monitor, which iControl REST and AS3 name alike. */
export const monitorTimes = (json: ApiObject): Partial<Monitor> =>
  known<Partial<Monitor>>({
    interval: numberOf(json, 'interval'),
    timeout: numberOf(json, 'timeout'),
    timeUntilUp: numberOf(json, 'timeUntilUp'),
  });
