import { type Line, line } from '../../report/text/paint.js';
import { plural } from '../../model/list.js';
import { hang } from '../../report/text/wrap.js';
import { messageOf, titleRows } from '../title.js';
import { isCountedSeparately } from '../../model/finding.js';
import { detailRows, findingHeight, listedFindings, WIDE } from '../layout.js';
import { type Item, itemsOf } from '../list.js';
import { rowOf } from '../screens/findings.js';
import { bodyRows, type FindingsScreen, shown, type State, FINDINGS } from '../state.js';
import type { Subject } from '../subject.js';
import { noTimelineReason } from '../no-timeline.js';
import { detail } from './detail.js';
import { chosen, ends, exactly, filled, rule } from './row.js';
import { countSteps } from '../../model/coverage.js';
import { stepCountText } from '../../report/sections/coverage.js';

const RULE = 36;
/** Cells for the cursor and the severity. */
const GUTTER = 11;

/** The visible part of the list, and the details of the selected finding. */
export function view(state: State, screen: FindingsScreen): Line[] {
  const subject = shown(state);
  const items = itemsOf(subject, screen, state.timeline);
  const listed = listedFindings(state.size);
  const room = listed * findingHeight(state.size);
  const row = rowOf(state, screen);
  const top = Math.max(0, Math.min(screen.top, items.length - listed));
  const rows: Line[] = [];
  // Titles of one row leave room for more findings.
  for (const [i, item] of items.slice(top, top + room).entries()) {
    const lines = rowLines(item, top + i === row, subject, state);
    if (i > 0 && rows.length + lines.length > room) break;
    rows.push(...lines);
  }
  const below = detailRows(state.size) === 0 ? 0 : bodyRows(state.size) - room;
  const total = itemsOf(subject, FINDINGS, state.timeline).reduce(
    (sum, { missing }) => sum + (missing && screen.query ? missing.length : 1),
    0,
  );
  const steps = countSteps(subject.report.timelines.slice(state.timeline, state.timeline + 1), subject.report.suppressed);
  const count = items.length >= total ? plural(items.length, 'finding') : `${items.length} of ${plural(total, 'finding')}`;
  const filters = [
    `by ${screen.order}`,
    ...(screen.least === 'info' ? [] : [screen.least === 'error' ? 'errors only' : 'errors and warnings']),
    ...(screen.query === '' ? [] : [`with "${screen.query}"`]),
  ];
  const title = `${items.length === 0 ? '' : `${row + 1}/`}${count}, ${filters.join(', ')}; ${stepCountText({ ...steps, names: [] })}`;
  return [
    ...filled(
      items.length === 0
        ? [line(''), ...hang('  ', empty(subject, screen), Math.min(state.size.columns, 110), 2).map((text) => line(text))]
        : rows,
      bodyRows(state.size) - below,
    ),
    ...(below === 0
      ? []
      : [rule(title, state.size.columns, state.look.unicode), ...filled(detail(items[row], subject, state, below - 1), below - 1)]),
  ];
}

function empty(subject: Subject, { query, least }: FindingsScreen): string {
  if (query !== '' || least !== 'info') return 'no finding matches the filter (Esc clears it)';
  const { report } = subject;
  return report.timelines.length > 0 ? 'no findings' : noTimelineReason(subject);
}

function rowLines({ index, depth, missing }: Item, is: boolean, { report }: Subject, { size, look }: State): Line[] {
  const finding = report.findings[index]!;
  const { severity, rule: name, causeOf } = finding;
  const mark = look.unicode ? '…' : '...';
  const wide = size.columns >= WIDE;
  const lead = depth === 0 ? '' : look.unicode ? '└ ' : '` ';
  const dim = (causeOf?.length ?? 0) > 0 && severity !== 'error';
  const label = causeOf?.length && !isCountedSeparately(finding, report.findings) ? 'cause' : severity;
  const room = size.columns - GUTTER - lead.length - (wide ? RULE + 1 : 0);
  const right: Line = wide ? [{ text: exactly([{ text: name }], RULE, mark)[0]!.text.padEnd(RULE), style: 'dim' }] : [];
  const message = missing
    ? `missing data: rules need ${plural(missing.length, 'more fact')} (Enter lists them)`
    : messageOf(finding, report);
  return titleRows(message, room, findingHeight(size), mark).map((text, row) => {
    const pieces: Line = [
      { text: is && row === 0 ? '> ' : '  ' },
      { text: (row === 0 ? label : '').padEnd(GUTTER - 2), style: severity },
      { text: `${row === 0 ? lead : ' '.repeat(lead.length)}${text}`, ...(dim && { style: 'dim' as const }) },
    ];
    return chosen(wide ? ends(pieces, right, size.columns, mark) : exactly(pieces, size.columns, mark), is);
  });
}
