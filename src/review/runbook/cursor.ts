/** The rows of a runbook's text, and the row and the item under the cursor. */
import { memoize } from '../../model/memoize.js';
import { lineKey, type LineReading } from '../../model/reading.js';
import type { RunbookScreen, State } from '../state.js';
import type { Subject } from '../subject.js';
import { type Item, itemsOfRunbook, type Position, type Runbook, runbookOf } from './items.js';
import { movedLine } from '../../advice/repair/rebase.js';

/** Line 0 is the heading of a file. */
export interface Row extends Position {
  readonly reading?: LineReading | undefined;
}

const rowsOfRunbook = memoize((subject: Subject) =>
  memoize((runbook: Runbook): Row[] => {
    const readings = new Map(runbook.lines.map((reading) => [lineKey(reading), reading]));
    const files = [...new Set([runbook, ...runbook.lines].map(({ file }) => file))];
    return files.flatMap((file, index) => {
      const { length } = (subject.textOf(file) ?? '').trimEnd().split('\n');
      const lines = Array.from({ length }, (_, number) => ({ file, line: number + 1 }));
      return [...(index > 0 ? [{ file, line: 0 }] : []), ...lines.map((at) => ({ ...at, reading: readings.get(lineKey(at)) }))];
    });
  }),
);

export function textRows({ subject, timeline }: State): readonly Row[] {
  const own = runbookOf(subject, timeline);
  return own ? rowsOfRunbook(subject)(own) : [];
}

/** The keys of what has been decided, and not simulated yet. */
export const pendingKeys = ({ decisions, simulatedDecisions }: State): Set<string> =>
  new Set(decisions.filter((decision) => !simulatedDecisions.includes(decision)).flatMap(({ items }) => items));

export function openItems(state: State): Item[] {
  const pending = pendingKeys(state);
  return itemsOfRunbook(state.subject, state.timeline).flatMap((item): Item | [] => {
    if (item.kind !== 'standing') return pending.has(item.key) ? [] : item;
    const risks = item.risks.filter(({ key }) => !pending.has(key));
    return risks.length > 0 ? { ...item, risks } : [];
  });
}

export const isAt = (a: Position | undefined, b: Position): boolean => a?.file === b.file && a.line === b.line;

/** A question can be about several tasks. */
export const isAbout = (item: Item, row: Position): boolean =>
  isAt(item.at, row) || (item.kind === 'question' && item.question.lines.some((one) => isAt(one, row)));

export interface Cursor {
  readonly row: number;
  readonly item: Item | undefined;
}

/** A cursor that follows an item which is gone moves to the worst one. */
export function cursorOf(state: State, { item: key, at, last }: RunbookScreen): Cursor {
  const items = openItems(state);
  const item = at ? items.find((one) => isAbout(one, at)) : (items.find((one) => one.key === key) ?? items[0]);
  const position = at ?? (item ? item.at : last);
  const rows = textRows(state);
  const row = position ? rows.findLastIndex(({ file, line }) => file === position.file && line <= position.line) : 0;
  return { row: Math.max(0, row), item };
}

/** Keeps the cursor on its line in another version of the files. */
export function withMovedCursor(state: State, next: Subject): State {
  const moved = ({ file, line }: Position): Position => ({
    file,
    line: line && movedLine(state.subject.textOf(file) ?? '', next.textOf(file) ?? '', line),
  });
  const stack = state.stack.map((screen) =>
    screen.name === 'runbook' ? { ...screen, ...(screen.at && { at: moved(screen.at) }), last: screen.last && moved(screen.last) } : screen,
  );
  return { ...state, stack: stack as unknown as State['stack'] };
}
