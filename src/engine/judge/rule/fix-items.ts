/** The list form of a rule's `fix`, in which each item names the causes and the clusters that its advice fits. */
import { CAUSE_CODES } from '../../../model/impacts/cause-codes.js';
import { token } from '../../../model/place.js';
import { isRecord } from '../../../model/values.js';
import { didYouMean } from '../../../source/nearest.js';
import type { Evaluate } from '../cel/evaluate.js';
import type { ReportProblem } from './fields.js';

/** A piece of advice. It is printed if the outage has one of `causes`, and `when` is not known to be false. */
export interface FixItem<Condition = Evaluate> {
  readonly say: string;
  readonly causes?: readonly string[] | undefined;
  readonly when?: Condition | undefined;
}

/** A valid `fix` as it is written. */
export type WrittenFix = string | readonly (string | FixItem<string>)[];

const KEYS = ['say', 'causes', 'when'];

const isText = (value: unknown): value is string => typeof value === 'string' && value.trim() !== '';

/** Returns the list if it is valid, and otherwise reports each mistake. Conditions are checked when they are compiled. */
export function readFixList(items: readonly unknown[], bindsOutage: boolean, report: ReportProblem): WrittenFix | undefined {
  if (items.length === 0) return report('"fix" must not be empty', '/0/fix');
  const mistakes = items.flatMap((item, index) => [...mistakesIn(item, `/0/fix/${index}`, bindsOutage)]);
  for (const mistake of mistakes) report(...mistake);
  return mistakes.length === 0 ? (items as WrittenFix) : undefined;
}

function* mistakesIn(item: unknown, pointer: string, bindsOutage: boolean): Generator<Parameters<ReportProblem>> {
  if (isText(item)) return;
  if (!isRecord(item) || !isText(item.say))
    return yield ['an item of "fix" must be a string, or a mapping with the text in "say"', pointer];
  for (const key of Object.keys(item))
    if (!KEYS.includes(key)) yield [`unknown field "${key}"${didYouMean(key, KEYS)}`, `${pointer}/${token(key)}`, true];
  const { when, causes } = item;
  if (when !== undefined && !isText(when)) yield ['"when" must be a string', `${pointer}/when`];
  if (causes === undefined) return;
  if (!bindsOutage) yield ['"causes" requires the relation outage in "for"', `${pointer}/causes`, true];
  if (!Array.isArray(causes) || causes.length === 0 || !causes.every(isText))
    return yield ['"causes" must be a list of cause codes', `${pointer}/causes`];
  for (const [index, code] of causes.entries())
    if (!CAUSE_CODES.some((known) => known === code))
      yield [`unknown cause "${code}"${didYouMean(code, CAUSE_CODES)}`, `${pointer}/causes/${index}`];
}

/** The items of a list with their conditions compiled. Undefined if the fix is one text. */
export function fixItemsOf(fix: WrittenFix, compile: (condition: string, index: number) => Evaluate | undefined): FixItem[] | undefined {
  if (typeof fix === 'string') return undefined;
  return fix.map((item, index) =>
    typeof item === 'string' ? { say: item } : { ...item, when: item.when === undefined ? undefined : compile(item.when, index) },
  );
}

/** All advice of a rule, for its description. A list has one line for each item, which begins with the item's causes. */
export function describeFix(fix: WrittenFix): string {
  if (typeof fix === 'string') return fix;
  const lines = fix.map((item) => (typeof item === 'string' ? item : `${item.causes ? `(${item.causes.join(', ')}) ` : ''}${item.say}`));
  return lines.map((line) => `- ${line.trim()}`).join('\n');
}
