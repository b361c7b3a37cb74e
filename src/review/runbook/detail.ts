/** What the line under the cursor was taken for, and what follows from it. */
import { findResult } from '../../model/collections.js';
import type { LineAnswers } from '../../model/question.js';
import { ACCEPT, ACCEPT_TOOL, DESCRIBE } from '../../report/sections/questions.js';
import { plural } from '../../model/list.js';
import type { Place } from '../../model/place.js';
import { effectsIn, placesBehind } from '../../report/findings/items.js';
import { describeReading } from '../../report/findings/margin.js';
import { withReadableNames } from '../../report/findings/readable-names.js';
import { capitalized, describeCause } from '../../report/sections/mistakes.js';
import { present } from '../../report/text/escape.js';
import { hanging } from '../../report/text/frame.js';
import { type Line, paint, type Style } from '../../report/text/paint.js';
import { describeGrants } from '../grants.js';
import type { RunbookScreen, State } from '../state.js';
import { brokenLines } from '../views/row.js';
import { cursorOf, isAt, type Row, textRows } from './cursor.js';
import { accepting, grantsOfRisk } from './decisions.js';
import type { Item } from './items.js';

const readingSentence = ({ line, reading }: Row): string => (reading ? describeReading(reading) : `Line ${line} holds no command.`);

/** The findings that a line leads to, with the accepted ones. */
function consequencesAt(row: Row, { subject, timeline: index }: State): string[] {
  const report = withReadableNames(subject.report);
  const isOnRow = (place: Place): boolean => place.file === row.file && isAt(subject.sources.locate(place), row);
  return effectsIn(report)
    .filter(({ finding }) => placesBehind(finding, report.timelines[index]).some(isOnRow))
    .map(({ finding, lead }) => lead + capitalized(finding.message));
}

interface Detail {
  readonly title?: string;
  readonly consequences: readonly string[];
  readonly advice?: readonly string[];
  /** Code, which is not wrapped at words. */
  readonly lines?: readonly string[];
}

const OBSTACLES: Readonly<Record<NonNullable<LineAnswers['obstacle']>, string>> = {
  harm: 'No comment is offered on a line with work that can harm: review it, and accept it with a.',
  shared: 'A comment here would also cover another command: separate them with e, or accept the line with a.',
  syntax: 'No comment can be written for this command here: move it to a plain line of its own with e, or accept it with a.',
};

/** Without a comment to offer, the reason replaces the general advice. */
function adviceFor(lines: readonly LineAnswers[], fix: string | undefined): string[] {
  if (lines.some(({ answers }) => answers.length > 0)) return [];
  const obstacle = findResult(lines, (one) => one.obstacle);
  const isGeneral = fix === DESCRIBE || fix === ACCEPT || fix === ACCEPT_TOOL;
  const own = fix === undefined || (obstacle && isGeneral) ? [] : [capitalized(fix)];
  return obstacle ? [OBSTACLES[obstacle], ...own] : own;
}

function detailOf(item: Item): Detail {
  const [finding] = item.findings;
  switch (item.kind) {
    case 'mistake': {
      const { title, consequences, advice, lines } = describeCause(item.cause);
      return { title: capitalized(title), consequences, advice, lines };
    }
    case 'question': {
      const { question, cause, fix, lines } = item.question;
      const consequences = cause ? describeCause(cause).consequences.map((text) => `If not: ${text}`) : [];
      return { title: question, consequences, advice: adviceFor(lines, fix) };
    }
    case 'standing': {
      const title = `Any drain of these nodes has ${plural(item.risks.length, 'standing risk')}. Settle them once for the cluster.`;
      return { title, consequences: item.risks.map(({ text }) => text) };
    }
    case 'harm':
    case 'advice':
      return {
        title: capitalized(finding!.message),
        consequences: [],
        advice: finding!.remediation ? [`Fix: ${finding!.remediation}`] : [],
      };
  }
}

/** `mostConsequences` leaves room for the repair. */
export function detailLines(state: State, screen: RunbookScreen, mostConsequences = Infinity): Line[] {
  const { columns } = state.size;
  const { row: index, item } = cursorOf(state, screen);
  const row = textRows(state)[index];
  if (!row) return [];
  const { title, consequences, advice = [], lines = [] } = item ? detailOf(item) : { consequences: consequencesAt(row, state) };
  const others = consequences.length - mostConsequences;
  const listed = consequences
    .slice(0, mostConsequences)
    .map((text, at) => (others > 0 && at === mostConsequences - 1 ? `${text} (and ${others} more)` : text));
  const hasReading = row.line > 0 && (!item || (item.at !== undefined && row.reading !== undefined));
  const styleOf = (text: string): Style | undefined => (text.startsWith('+') ? 'info' : text.startsWith('-') ? 'error' : 'dim');
  return [
    ...(title === undefined ? [] : hanging(' ', title, columns, 1, 'bold')),
    ...(hasReading ? hanging(' ', readingSentence(row), columns, 1, item ? 'dim' : 'bold') : []),
    ...listed.flatMap((text) => hanging(' - ', text, columns, 3)),
    ...advice.flatMap((text) => hanging(' ', text, columns, 1)),
    ...lines.flatMap((text) => brokenLines(` ${present(text, 1)}`, columns, styleOf(text))),
  ];
}

/** What `a` or `t` would save for the item under the cursor. */
export function grantLines(state: State, screen: RunbookScreen): Line[] {
  const { item } = cursorOf(state, screen);
  const text = item && describeAcceptance(state, item);
  return text ? hanging(' ', text, state.size.columns, 1, 'dim') : [];
}

function describeAcceptance({ subject, timeline }: State, item: Item): string | undefined {
  if (item.kind === 'standing') {
    const grants = item.risks.flatMap((risk) => grantsOfRisk(subject, timeline, risk));
    return describeGrants(grants, 'Tolerating all of them');
  }
  const decision = accepting(subject, item);
  return typeof decision === 'string' ? undefined : describeGrants(decision.grants, 'Accepting it');
}

export const detailText = (state: State, screen: RunbookScreen): string =>
  paint([...detailLines(state, screen), ...grantLines(state, screen)], false);
