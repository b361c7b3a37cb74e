import { below } from '../../../../model/place.js';
import type { ApiObject } from '../../../../input/read/balancers/api-fields.js';
import { known } from '../../../../input/read/draft.js';
import type { Given } from '../../../../input/read/fragment.js';
import type { Monitor } from './objects.js';

type Strings = Pick<Monitor, 'send' | 'recv' | 'recvDisable' | 'reverse'>;

const ESCAPES: Readonly<Record<string, string>> = { r: '\r', n: '\n', t: '\t' };

/** What a monitor sends and expects, given the format's names for the receive strings. Spaces matter, and escapes are decoded (F5 K4186). */
export function monitorStrings({ value, place }: ApiObject, recv: string, recvDisable: string): Strings {
  const decoded = (key: string): Given<string> | undefined => {
    const raw = value[key];
    if (typeof raw !== 'string') return undefined;
    return { value: raw === 'none' ? '' : raw.replace(/\\([rnt])/g, (_, letter: string) => ESCAPES[letter]!), place: below(place, key) };
  };
  const { reverse } = value;
  return known<Strings>({
    send: decoded('send'),
    recv: decoded(recv),
    recvDisable: decoded(recvDisable),
    reverse: reverse === undefined ? undefined : { value: reverse === true || reverse === 'enabled', place: below(place, 'reverse') },
  });
}
