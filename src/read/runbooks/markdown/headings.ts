/** What the title of a section says about its content. docs/markdown-and-tables.md lists these words. */
import { inEnglish } from './languages.js';
import { isImperative } from './prose/grammar.js';
import { isRollback, withoutNumber } from './prose/vocabulary.js';
import type { Sentence } from './sentences.js';

export const OVERVIEW =
  /overview|summary|introduction|contents|workflow|high.level|best practices|purpose|background|strategy|概述|背景|目的/i;
export const PREFACE =
  /when to (?:use|run)|prerequisites|requirements|pre-?(?:flight|checks?|conditions|upgrade)|before you|\bscope\b|\bstate\b|适用/i;

/** Explains what the steps do. */
const EXPLANATION = /^(?:what\b(?! to do)|why\b|how (?!to\b|do i\b)|expected\b|under the hood|timeline|side effects)/i;
/** Comments on the steps, wherever it stands. */
const REMARKS =
  /\b(?:notes?|considerations|impact|principles|policy|rules|tips|caveats|gotchas|pitfalls|limitations|risks|warnings?|downtime|out of scope|prevention|success criteria|version skew|compatibility|idempoten\w+|unverified|schedule)(?:\W*$| ?[:(—–-])|注意事项/i;
const BACKGROUND =
  /^(?:related\b|references?$|see also|further reading|resources$|best practices|lessons learned|change ?log$|(?:\w+ )?history\b|参考|(?:修订|变更)历史)/i;
const REFERENCE =
  /^(?:quick (?:commands? )?reference|cheat ?sheet|tl;? ?dr|(?:useful|common|reference|key|quick) commands|commands? (?:reference|summary)|(?:\S+ )?usage examples|examples$|常用命令)/i;
/** A symptom, as in "Drain stuck on a budget" and "Node does not come back". */
const SYMPTOM =
  /^(?!(?:check|verify|confirm|ensure|avoid|prevent|clean|delete|remove|replace|wait)\w*\b)(?:\S+ ){0,3}(?:(?:is |gets |remains |stays )?(?:stuck|blocked)(?=\W*$| ?[:(]| (?:on|by|in|at|due|because|during|after|\w+ing)\b)|hangs|fails|(?:does not|doesn['’]t|won['’]t) (?:come|return|rejoin|boot|start|drain)|not coming back)\b|^(?:escalation|last resort|handling (?:failures|errors|problems)|failure (?:modes|scenarios|handling))\b/i;

export const isExplanation = (title: string): boolean => EXPLANATION.test(withoutNumber(title));

/** In a `background` section, only code blocks can be steps. In the others, text is a step only if no command does the same. */
export type Role = 'background' | 'explanation' | 'remarks';

export function roleOf(title: string): Role | undefined {
  if (BACKGROUND.test(withoutNumber(title))) return 'background';
  if (isExplanation(title)) return 'explanation';
  return REMARKS.test(title) && !isImperative(title) ? 'remarks' : undefined;
}

export const isReference = (title: string): boolean => REFERENCE.test(withoutNumber(title));
export const isFailureHandling = (title: string): boolean => isRollback(inEnglish(title)) || SYMPTOM.test(withoutNumber(title));

const CONTINGENCY =
  /^(?:emergency|problem:|issue:|(?:alternative: )?downgrad|(?:etcd|snapshot|backup) restor|restor\w+ (?:from |the |an? )*(?:etcd|snapshot|backup))|\b(?:issues|problems|\(emergency(?: only)?\)|\(last resort\))$/i;

/** Such a section is failure handling if it follows other steps. It may also be the subject of a runbook. */
export const isContingency = (title: string): boolean => CONTINGENCY.test(withoutNumber(title));

/** "Workers (once the control plane is healthy)" is about the workers. */
export const withoutTiming = (title: Sentence): Sentence =>
  title.commands.length > 0 ? title : { ...title, words: title.words.replace(/ \((?:only )?(?:after|once|before|when)\b[^()]*\)/i, '') };
