import { OPERATOR } from '../../model/timeline.js';
import { cells, pad } from '../../report/text/escape.js';
import { commandLines, hanging } from '../../report/text/frame.js';
import type { Line } from '../../report/text/paint.js';
import { describeHelp, effectCell, type Outage, reducesAny } from '../effects.js';
import { measuredOutages, type Row } from '../proposals.js';
import type { State } from '../state.js';
import { chosen, ends } from './row.js';

/** The share of the width that the outages' columns may take. */
const EFFECTS_WIDTH = 0.4;
/** The widest cell, such as `1h05m`, and the gap before it. */
const [CELL, GAP] = [5, 2];

/** As many outages as fit beside the changes, the most serious first. */
function columnsOf(state: State): readonly Outage[] {
  let room = state.size.columns * EFFECTS_WIDTH;
  return measuredOutages(state).filter((outage, index) => (room -= widthOf(outage)) >= 0 || index === 0);
}

const widthOf = ({ head }: Outage): number => Math.max(CELL, cells(head)) + GAP;

/** The heading of the list of changes: each outage as the plan is written. */
export function headLine(state: State): Line {
  const heads = columnsOf(state).map((outage) => ({ text: pad(outage.head, widthOf(outage)), style: outage.finding.severity }));
  return ends(
    [{ text: heads.length > 0 ? '      CHANGE, and what it leaves of each outage:' : '      CHANGE', style: 'dim' }],
    heads,
    state.size.columns,
    '',
  );
}

/** A change, with what it leaves of each outage. */
export function rowLine({ one, words, on, proposal }: Row, is: boolean, state: State): Line {
  const { size, look } = state;
  const columns = columnsOf(state);
  const width = columns.reduce((sum, outage) => sum + widthOf(outage), 0);
  const helps = proposal !== undefined && (proposal.helps || reducesAny(proposal, measuredOutages(state)));
  const effects = helps
    ? columns.map((outage) => pad(effectCell(outage.effectOf(proposal)), widthOf(outage))).join('')
    : pad(proposal ? 'no help' : one.kind === 'proposed' ? '' : 'typed', width);
  const style = on ? 'bold' : proposal && !helps ? 'dim' : undefined;
  const left: Line = [{ text: `${is ? '>' : ' '} [${on ? 'x' : ' '}] ` }, { text: words, ...(style && { style }) }];
  return chosen(ends(left, [{ text: effects }], size.columns, look.unicode ? '…' : '...'), is);
}

/** The selected change in full: who makes it, what it does to each outage, and what it costs. */
export function changeLines({ words, proposal }: Row, state: State, columns: number): Line[] {
  if (!proposal) return hanging(' ', words, columns, 1, 'bold');
  const { who, cost, commands = [] } = proposal;
  const facts = [
    ...describeHelp(proposal, measuredOutages(state)),
    ...(who === OPERATOR ? [] : [`made by: ${who}`]),
    ...(cost === undefined ? [] : [`caveat: ${cost}`]),
  ];
  return [
    ...hanging(' ', words, columns, 1, 'bold'),
    ...facts.flatMap((text) => hanging(' - ', text, columns, 3)),
    ...commands.flatMap((command) => commandLines(command, 1, columns)),
  ];
}
