/** The values that reach a chart or a substitution under the key of a credential. */
import { memoize } from '../../model/memoize.js';
import { isRecord, type Json } from '../../model/values.js';
import { isInert, isOrdinary, referencesIn } from '../../source/secrets/values.js';
import { changedValues } from '../desired/values.js';
import { type Secrecy, secrecyOf } from '../diff/secrecy.js';
import { alterScalar } from './alter.js';

/** Further below the key of a credential, an ordinary word is a setting, as in `auth.mechanism: plain`. */
function alter(value: unknown, secrecy: Secrecy, isNamed: boolean): unknown {
  if (Array.isArray(value)) return value.map((item) => alter(item, secrecy, isNamed));
  if (isRecord(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        key,
        alter(item, secrecyOf(value, key, secrecy), secrecyOf(value, key, 'none') !== 'none'),
      ]),
    );
  if (secrecy === 'none' || (typeof value !== 'string' && typeof value !== 'number')) return value;
  const text = String(value);
  return isInert(text) || referencesIn(text) || (secrecy === 'named' && !isNamed && isOrdinary(text)) ? value : alterScalar(value);
}

export const alterCredentials = (values: Json): Json => alter(values, 'none', false) as Json;

export const credentialsIn = memoize((values: Json): string[] =>
  changedValues(values, alterCredentials(values)).map(({ before }) => String(before)),
);
