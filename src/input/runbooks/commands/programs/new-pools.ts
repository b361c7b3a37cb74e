/** The steps of commands that create or resize a node pool. `resolve/pool-sizes.ts` completes them from the inventory. */
import type { NewPool } from '../../../../model/rollout.js';
import { parseList } from '../../../read/pools/label-fields.js';
import { hasUnknown } from '../../../../source/shell.js';
import type { Arguments } from '../flags.js';
import { clusterStep, type Program, type Reading, UNKNOWN } from '../program.js';
import { type FlagParser, onPool, rolloutOf } from './node-pools.js';

export type Optional<Fields> = { readonly [Key in keyof Fields]?: Fields[Key] | undefined };

export const parseCount = (text: string): number | undefined => (/^\d+$/.test(text) ? Number(text) : undefined);

/** `key=value,...` or a JSON object. */
export function parseLabels(text: string): Record<string, string> | undefined {
  if (hasUnknown(text)) return undefined;
  return Object.fromEntries([...text.matchAll(/([\w./-]+)"?\s*[=:]\s*"?([\w.-]*)/g)].map(([, key, value]) => [key, value]));
}

/** The only item of a list. With several instance types, the size of a node is unknown. */
export function soleItem({ value }: Arguments, flag: string): string | undefined {
  const items = parseList(value(flag) ?? '');
  return items?.length === 1 ? items[0] : undefined;
}

/** Joins the space-separated values of list flags, as the AWS and Azure CLIs accept them, into one word. */
export const withListFlags =
  (flags: RegExp, program: Program): Program =>
  (args, command) => {
    const words: string[] = [];
    for (const word of args) {
      const continuesList = flags.test(words.at(-2) ?? '') && !word.startsWith('-') && !words.at(-1)!.startsWith('-');
      words.push(continuesList ? `${words.pop()} ${word}` : word);
    }
    return program(words, command);
  };

/** The labels that a flag gives. If they cannot be parsed, the nodes may have any. */
export function labelsOf({ has }: Arguments, parsed: FlagParser, flag: string): Pick<NewPool, 'labels' | 'hasOtherLabels'> {
  const labels = parsed(flag, parseLabels);
  return { labels: labels ?? {}, hasOtherLabels: has(flag) && !labels };
}

export function createPool(
  platform: string,
  name: string | undefined,
  pool: Optional<NewPool> & Pick<NewPool, 'size'>,
  returnsImmediately: boolean,
): Reading {
  if (name === undefined) return UNKNOWN;
  const creates = Object.fromEntries(Object.entries(pool).filter(([, value]) => value !== undefined)) as unknown as NewPool;
  const rollout = rolloutOf(platform, { pools: [name], returnsImmediately, creates });
  return clusterStep({ action: 'add', role: 'worker', nodes: [`${name}-1`], rollout });
}

export const resizePool = (platform: string, name: string | undefined, size: number | undefined, returnsImmediately: boolean): Reading =>
  size === undefined ? UNKNOWN : onPool(platform, name, { size, returnsImmediately }, { action: 'remove', mode: 'graceful' });
