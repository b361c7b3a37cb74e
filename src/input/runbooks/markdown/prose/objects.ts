/** Tells orders about the cluster from those about people and their records. */
import type { Inventory } from '../../../../model/inventory.js';
import { COMMAND } from '../sentences.js';
import { pattern, says, sourceOf } from '../words/words.js';
import { namedTarget, unknownHost } from './targets.js';
import { namesSoftware } from './vocabulary.js';

const PATH = /(?<!\S)[/~]\S/;
const VERB = /^\S+(?: (?:off|on|out|up|down|back|in|over)\b)?/;
const AFTER_OBJECT = new RegExp(String.raw` ${sourceOf('preposition')}(?: |$)`, 'i');
/** What goes on at the same time is not ordered. */
const MEANWHILE = / while .*/i;
const PRONOUN = /^\s*(?:(?:it|them)\b|(?:this|that)\W*$)/i;

/** Whether a phrase names a node, a part of one, a component or a workload. */
export function namesSystem(phrase: string, inventory: Inventory): boolean {
  const words: readonly string[] = phrase.toLowerCase().match(/[\w-]+/g) ?? [];
  return (
    says(phrase, 'machine', 'infrastructure', 'part') ||
    namesSoftware(phrase) ||
    PATH.test(phrase) ||
    phrase.includes(COMMAND) ||
    (namedTarget(phrase, inventory) ?? unknownHost(phrase)) !== undefined ||
    inventory.workloads.some(({ name }) => words.includes(name))
  );
}

/** The last noun decides: "the node inventory" is paperwork, and "the alert pods" are not. */
function isPaperwork(phrase: string, inventory: Inventory): boolean {
  const parts = phrase.split(AFTER_OBJECT, 1)[0]!.split(pattern('paperwork'));
  return parts.length > 1 && !namesSystem(parts.at(-1)!, inventory);
}

/**
 * Whether an order may change the cluster: its object is no paperwork, and it names a part of the system or has a verb of change.
 * `subject`: that of a passive order. `earlier`: the words before it, to which "it" refers.
 */
export function concernsCluster(order: string, inventory: Inventory, earlier: string, subject?: string): boolean {
  const object = subject ?? order.replace(VERB, '');
  if (order.includes(COMMAND)) return true;
  if (PRONOUN.test(object)) return !says(earlier, 'paperwork') || namesSystem(earlier + object, inventory);
  const record = pattern('recording').exec(order)?.[1] ?? '';
  if (isPaperwork(object, inventory) || isPaperwork(record, inventory)) return false;
  const main = order.replace(MEANWHILE, '');
  return namesSystem(main, inventory) || says(main, 'changing');
}
