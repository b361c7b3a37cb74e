/** The edits that an editor offers. None of them accepts a risk. */
import type { Change } from '../../advice/repair/change.js';
import { escape } from '../../model/escape.js';
import type { ReportedFinding } from '../../model/finding.js';
import { commentOf, type LineAnswers, type PossibleAnswer } from '../../model/question.js';
import { replacementsOf } from '../findings/replacements.js';
import { editOf } from '../findings/text-fix.js';
import type { Replacement, Sources } from '../reporter.js';
import { capitalized } from '../sections/mistakes.js';
import { describeEntry, type RowEntry } from '../../model/command-row.js';

export interface QuickFix {
  readonly title: string;
  /** An editor may apply it without showing the others. Only the user knows the answer to a question. */
  readonly isPreferred: boolean;
  readonly replacements: readonly Replacement[];
}

/** A repair has no lines if they would name an object of the assumed cluster. */
export function repairFixes(finding: ReportedFinding, changesOf: (mistake: ReportedFinding) => readonly Change[]): QuickFix[] {
  const { repair, caveats, edits = [] } = finding.mistake!;
  const replacements = edits.length > 0 ? changesOf(finding).flatMap(replacementsOf) : [];
  if (replacements.length === 0) return [];
  return [{ title: escape([capitalized(repair), ...caveats].join('. ')), isPreferred: caveats.length === 0, replacements }];
}

export function typoFixes({ fix }: ReportedFinding, sources: Sources): QuickFix[] {
  const replacement = fix && editOf(fix, sources);
  return replacement ? [{ title: escape(capitalized(fix.say)), isPreferred: true, replacements: [replacement] }] : [];
}

const isAboutGuess = ({ kind }: PossibleAnswer): boolean => kind === 'confirm' || kind === 'skip' || kind === 'run';

export const answerFixes = ({ answers }: LineAnswers): QuickFix[] =>
  answers.map((answer) => {
    const { file, line, column, text } = answer.edit;
    return {
      title: escape(isAboutGuess(answer) ? `Answer: ${answer.words}` : `Answer for this line: ${commentOf(answer.words)}`),
      isPreferred: false,
      replacements: [{ location: { file, line, column, endLine: line, endColumn: column }, text }],
    };
  });

/** `changeOf` adds a row to the configuration. It is undefined if that cannot be edited. */
export const rowFixes = ({ rows = [] }: LineAnswers, changeOf: (row: RowEntry) => Change | undefined): QuickFix[] =>
  rows.flatMap((row) => {
    const change = changeOf(row);
    const title = escape(`Answer everywhere: ${describeEntry(row)}`);
    return change ? { title, isPreferred: false, replacements: replacementsOf(change) } : [];
  });
