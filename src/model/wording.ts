import { RELEASED_IDENTITIES } from './released-identities.js';

/** Text for the user, with the values that identify it however it is worded. See docs/development/recipes.md. */
export interface Worded {
  readonly message: string;
  /** Never shown and never reworded. Defaults to the message. */
  readonly identity?: string;
}

/** A plain string is its own identity. */
export type Wording = string | Worded;

type Value = string | number | undefined;
type ReleasedKey = keyof typeof RELEASED_IDENTITIES;

/** The key of a finding that has no row, such as `haproxy/unknown-resolver`. The slash makes it a name, so fingerprints include it. */
type NewKey = `${string}/${string}`;

/** One value for each placeholder of a pattern. */
type PatternValues<Pattern> = Pattern extends `${string}<${string}>${infer Rest}` ? [Value, ...PatternValues<Rest>] : [];
type KeyValues<Key> = Key extends ReleasedKey ? PatternValues<(typeof RELEASED_IDENTITIES)[Key]> : Value[];

/** A message that can be reworded freely, because only the key and the values identify it. */
export function identified<Key extends ReleasedKey | NewKey>(message: string, key: Key, ...values: KeyValues<Key>): Required<Worded> {
  return { message, identity: isReleased(key) ? fillPattern(RELEASED_IDENTITIES[key], values) : [key, ...values].join(' ') };
}

const isReleased = (key: string): key is ReleasedKey => Object.hasOwn(RELEASED_IDENTITIES, key);

function fillPattern(pattern: string, values: readonly Value[]): string {
  let next = 0;
  return pattern.replace(/<\w+(?::([^|]*)\|([^>]*))?>/g, (_, one: string | undefined, many: string) => {
    const text = String(values[next++] ?? '');
    return one === undefined ? text : (text === '1' ? one : many).replace('#', text);
  });
}

/** The `message` and `identity` fields of a finding. */
export const worded = (wording: Wording): Worded => (typeof wording === 'string' ? { message: wording } : wording);

/** What fingerprints, grouping, ordering and comparison use instead of the message. */
export const identityText = ({ identity, message }: Worded): string => identity ?? message;

/** The first of several similar messages, with the number of the others. */
export const withSimilar = (first: Worded, others: number): Required<Worded> =>
  identified(`${first.message} (and ${others} more like it)`, 'similar-findings', identityText(first), others);

/** The identity of the reason why a plan is stuck. */
export const reasonIdentity = ({ why, identity }: { readonly why: string; readonly identity?: string }): string => identity ?? why;

/** A clause without the explanation that follows its colon or stands in its parentheses. */
export const briefClause = (text: string): string => text.split(': ', 1)[0]!.replaceAll(/ \([^()]*\)/g, '');
