/** The permanent changes for one drain that the user named. */
import { topicOf } from '../../engine/decision/decide.js';
import { counts, type Harm } from '../../model/decision.js';
import type { ForGood } from '../../model/patches.js';
import { escape } from '../../model/escape.js';
import { hanging } from '../text/frame.js';
import { type Line, line } from '../text/paint.js';
import { markdownParagraphs } from './layout.js';
import { changeJson, commandLines, describeChange, remainingJson, remarksOnChange } from './patches.js';
import { questionAbout } from '../../engine/judge/findings/only-pod.js';

const TITLE = 'For good (availability verified by simulation), patch';

/** What stands in place of the other advice for a finding with these harms. Undefined if the patches say nothing about one of them. */
export function patchAdvice({ resolved, remaining }: ForGood, harms: readonly Harm[]): string[] | undefined {
  const topics = (harms.some(counts) ? harms.filter(counts) : harms).map(topicOf);
  const open = topics.filter((topic) => !resolved.includes(topic));
  const examined = remaining.filter(({ harm, isExamined }) => isExamined && open.includes(topicOf(harm)));
  if (examined.length < new Set(open).size) return undefined;
  return [
    ...(open.length < topics.length ? ['Fix: see "For good".'] : []),
    ...examined.map(({ harm, subject = harm.target, reason, undeclared }) =>
      undeclared ? questionAbout(undeclared) : `No patch for ${subject}: ${reason}.`,
    ),
  ];
}

/** Commands are never wrapped, so that they can be pasted. */
export const forGoodSections = ({ changes }: ForGood, columns: number): Line[][] =>
  changes.map((change) => [
    ...hanging('', `${TITLE} ${describeChange(change)}`, columns, 2, 'bold'),
    ...remarksOnChange(change).flatMap((remark) => hanging('  ', remark, columns, 4)),
    ...commandLines(change).map((command) => line(`  ${escape(command)}`)),
  ]);

export const forGoodMarkdown = ({ changes }: ForGood): string[] =>
  changes.flatMap((change) => [
    ...markdownParagraphs([`${TITLE} ${describeChange(change)}`, ...remarksOnChange(change)]),
    commandLines(change)
      .map((command) => `    ${escape(command)}`)
      .join('\n'),
  ]);

export const forGoodJson = ({ changes, remaining }: ForGood): Record<string, unknown> => ({
  changes: changes.map(changeJson),
  remaining: remaining.map(remainingJson),
});
