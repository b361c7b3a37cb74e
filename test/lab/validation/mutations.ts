/** Random edits of manifests. They know the shape of YAML, and nothing of Kubernetes or of premortem's checks. */
import { isRecord } from '../../../src/model/values.js';

export type Random = (below: number) => number;

interface Site {
  readonly holder;
  readonly key: string | number;
  readonly path: string;
  /** The nearest key above, which tells what kind of mapping the holder is. */
  readonly context: string;
  readonly outer;
}

/** Every entry of every mapping and list. The namespace is left alone: whether another one exists is not in the manifest. */
function sitesOf(holder, path = '', context = '', outer?: object): Site[] {
  if (typeof holder !== 'object' || holder === null) return [];
  return Object.keys(holder).flatMap((name) => {
    const isItem = Array.isArray(holder);
    const site = { holder, key: isItem ? Number(name) : name, path: `${path}/${name}`, context, outer };
    const below = sitesOf(holder[name], site.path, isItem ? context : name, isItem ? outer : holder);
    return site.path === '/metadata/namespace' ? [] : [site, ...below];
  });
}

const pick = <T>(items: readonly T[], random: Random) => items[random(items.length)]!;

function misspelled(text: string, random: Random) {
  const at = random(Math.max(1, text.length - 1));
  const [before, letter, next, rest] = [text.slice(0, at), text.charAt(at), text.charAt(at + 1), text.slice(at + 2)];
  return pick([before + next + rest, before + next + letter + rest, `${text}s`, text.toLowerCase(), text.toUpperCase()], random);
}

const otherText = (text: string, random: Random) =>
  pick(
    [
      misspelled(text, random),
      misspelled(text, random),
      '',
      `${text}_x`,
      `${text} x`,
      `${text}.x`,
      `${text}/x`,
      `-${text}`,
      `../${text}`,
    ].concat(
      text.padEnd(70, 'x'),
      text.replace(/\d+/, (digits) => pick(['0', `${digits}000`, `-${digits}`, `${digits}.5`], random)),
      text.replace(/[a-z]+$/i, pick(['', 'm', 'MB'], random)),
    ),
    random,
  );

const otherNumber = (value: number, random: Random) => pick([0, -1, value + 1, value * 100, value + 0.5, 70_000, 2 ** 33], random);

function otherType(value: unknown, random: Random) {
  if (Array.isArray(value)) return pick([value[0], {}], random);
  if (isRecord(value)) return pick([[value], 'text'], random);
  return pick([[value], typeof value === 'string' ? pick([7, true], random) : JSON.stringify(value)], random);
}

/** Each edits the manifest in place, or does nothing if it does not fit the site. `donors` are the sites of all manifests. */
const MUTATIONS: Record<string, (site: Site, random: Random, donors: readonly Site[]) => unknown> = {
  delete: ({ holder, key }) => (Array.isArray(holder) ? holder.splice(Number(key), 1) : delete holder[key]),
  null: ({ holder, key }) => (holder[key] = null),
  empty: ({ holder, key }) => typeof holder[key] === 'object' && (holder[key] = Array.isArray(holder[key]) ? [] : {}),
  retype: ({ holder, key }, random) => (holder[key] = otherType(holder[key], random)),
  duplicate: ({ holder, key }) => Array.isArray(holder) && holder.push(structuredClone(holder[key])),
  edit({ holder, key }, random) {
    const value = holder[key];
    if (typeof value === 'string') holder[key] = otherText(value, random);
    if (typeof value === 'number') holder[key] = otherNumber(value, random);
    if (typeof value === 'boolean') holder[key] = !value;
  },
  misspell: ({ holder, key }, random) => typeof key === 'string' && move(holder, key, holder, misspelled(key, random)),
  outdent: ({ holder, key, outer }) => typeof key === 'string' && outer && move(holder, key, outer, key),
  indent({ holder, key }, random) {
    const siblings = Object.values(holder).filter((value) => value !== holder[key] && isRecord(value));
    if (typeof key === 'string' && siblings.length > 0) move(holder, key, pick(siblings, random), key);
  },
  /** Pastes an entry from the same kind of mapping or list in any manifest. */
  paste({ holder, context }, random, donors) {
    const donor = pick(
      donors.filter((one) => one.context === context && Array.isArray(one.holder) === Array.isArray(holder)),
      random,
    );
    holder[Array.isArray(holder) ? holder.length : donor.key] = structuredClone(donor.holder[donor.key]);
  },
};

function move(from, key: string, to, name: string) {
  const value = from[key];
  delete from[key];
  to[name] = value;
}

/** Edits of values are the most common in practice, and the least often decided by a schema. */
const NAMES = [...Object.keys(MUTATIONS), 'edit', 'edit', 'edit', 'paste', 'paste'];

/** Returns a function that makes one edit of a copy of a manifest, and describes it. */
export function mutator(manifests: readonly object[], random: Random) {
  const donors = manifests.flatMap((manifest) => sitesOf(manifest));
  return (manifest: object) => {
    for (;;) {
      const value = structuredClone(manifest);
      const [site, name] = [pick(sitesOf(value), random), pick(NAMES, random)];
      MUTATIONS[name]!(site, random, donors);
      if (JSON.stringify(value) !== JSON.stringify(manifest)) return { value, title: `${name} ${site.path}` };
    }
  };
}
