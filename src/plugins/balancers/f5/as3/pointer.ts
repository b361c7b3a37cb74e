import { isRecord } from '../../../../model/values.js';
import { below, type Place } from '../../../../model/place.js';
import type { Given } from '../../../../input/read/fragment.js';
import type { ApiObject } from '../../../../input/read/balancers/api-fields.js';

/** An application of a declaration. A per-application declaration has no tenant. */
export interface Application {
  readonly tenant: string | undefined;
  /** The Tenant object, with the settings that its applications share. */
  readonly parent?: ApiObject;
  readonly name: string;
  readonly value: Readonly<Record<string, unknown>>;
  readonly place: Place;
}

/** An object's path on the device: `/Tenant/App/name`. */
export const pathIn = (application: Application, name: string): string =>
  `${application.tenant === undefined ? '' : `/${application.tenant}`}/${application.name}/${name}`;

/**
 * Resolves an AS3 pointer: a name in the same application, an absolute path, or `/Common/...` on the device. `@` stands for the
 * corresponding part of the referrer's path (AS3 user guide, "AS3 pointers"; `src/lib/util/extractUtil.js`).
 */
export function pointerPath(text: string, from: Application): string {
  const parts = text.replace(/#$/, '').split('/');
  if (parts[0] === '@') parts.shift();
  else if (parts[0] !== '')
    return parts.length === 1
      ? pathIn(from, text)
      : parts.length === 2 && from.tenant !== undefined
        ? `/${from.tenant}/${text}`
        : `/${text}`;
  else parts.shift();
  const own = from.tenant === undefined ? [from.name] : [from.tenant, from.name];
  const resolved = parts.map((part, index) => (part === '@' ? (own[index] ?? part) : part));
  if (!text.startsWith('/') && resolved.length < own.length + 1) return pathIn(from, resolved.join('/'));
  return `/${resolved.join('/')}`;
}

/** Resolves a reference: a name, `{ use }` within the declaration, or `{ bigip }` on the device. */
export function reference(value: unknown, place: Place, from: Application): Given<string> | undefined {
  if (typeof value === 'string' && value !== '') return { value: pointerPath(value, from), place };
  if (!isRecord(value)) return undefined;
  if (typeof value['use'] === 'string') return { value: pointerPath(value['use'], from), place: below(place, 'use') };
  if (typeof value['bigip'] === 'string') return { value: value['bigip'], place: below(place, 'bigip') };
  return undefined;
}
