/** The reading of runbooks as plain data, so that a worker thread can do it while the screens answer keys. */
import { type Read, sourcesOf } from '../../input/load/read.js';
import type { Input, Parsed } from '../../input/read/fragment.js';
import { userVersionsOf } from '../../input/read/user-versions.js';
import { runbookText } from '../../input/runbooks/open.js';
import type { Inventory } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';

/** What reading has added to a runbook. Masking needs the secrets. */
interface Learned {
  readonly text: string;
  readonly included: readonly Input[];
  readonly secrets: ReadonlySet<string>;
  readonly aliases: ReadonlyMap<string, string>;
}

/** The numbers in `pairs` and `inventories` are positions in `clusters`. */
export interface PortableRead extends Omit<Read, 'pairs' | 'inventories' | 'sources'> {
  /** A number is a position in the `clusters` of the previous message, because a large cluster takes long to copy. */
  readonly clusters: readonly (Inventory | number)[];
  readonly pairs: readonly { readonly plan: Plan; readonly cluster: number }[];
  readonly inventories: readonly number[];
  readonly sources: readonly string[];
  readonly runbooks: ReadonlyMap<string, Learned>;
}

function learnedIn(parsed: readonly Parsed[]): Map<string, Learned> {
  const learned = new Map<string, Learned>();
  for (const { file, source: own, runbook } of parsed) {
    if (!runbook) continue;
    const included = [...runbook.included].map(([path, { source }]) => ({ file: path, text: source.text }));
    learned.set(file, { text: own.text, included, secrets: runbook.secrets, aliases: runbook.aliases });
  }
  return learned;
}

function adopt({ runbook }: Parsed, learned: Learned | undefined): void {
  if (!runbook || !learned) return;
  for (const input of learned.included) runbook.included.set(input.file, runbookText(input, runbook.reader));
  for (const secret of learned.secrets) runbook.secrets.add(secret);
  for (const [host, node] of learned.aliases) runbook.aliases.set(host, node);
}

/** Each result must be passed to the same unpacker, in order. */
export function createPacker(): (read: Read, parsed: readonly Parsed[]) => PortableRead {
  let sent: readonly Inventory[] = [];
  return ({ pairs, inventories, sources, ...plain }, parsed) => {
    const all = [...new Set([...inventories, ...pairs.map(({ inventory }) => inventory)])];
    const clusters = all.map((inventory) => (sent.includes(inventory) ? sent.indexOf(inventory) : inventory));
    sent = all;
    return {
      ...plain,
      clusters,
      pairs: pairs.map(({ plan, inventory }) => ({ plan, cluster: all.indexOf(inventory) })),
      inventories: inventories.map((inventory) => all.indexOf(inventory)),
      sources: [...sources.keys()],
      runbooks: learnedIn(parsed),
    };
  };
}

/** Leaves `parsed` as reading it on this thread would. Undefined if the other thread has found another version of a runbook on disk. */
export function createUnpacker(): (portable: PortableRead, parsed: readonly Parsed[]) => Read | undefined {
  let received: readonly Inventory[] = [];
  return ({ clusters, pairs, inventories, sources, runbooks, ...plain }, parsed) => {
    const all = clusters.map((cluster) => (typeof cluster === 'number' ? received[cluster]! : cluster));
    received = all;
    if (parsed.some(({ file, source, runbook }) => runbook && runbooks.get(file)?.text !== source.text)) return undefined;
    for (const one of parsed) adopt(one, runbooks.get(one.file));
    const known = sourcesOf([...parsed, ...(userVersionsOf(parsed)?.referenced ?? [])]);
    const used = new Set(sources);
    return {
      ...plain,
      pairs: pairs.map(({ plan, cluster }) => ({ plan, inventory: all[cluster]! })),
      inventories: inventories.map((index) => all[index]!),
      sources: new Map([...known].filter(([file]) => used.has(file))),
    };
  };
}
