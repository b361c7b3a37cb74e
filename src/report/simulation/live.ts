import type { State } from '../../model/state.js';
import type { DisplayOptions, Sources } from '../reporter.js';
import { coverageText } from '../sections/coverage.js';
import { hanging } from '../text/frame.js';
import { joinSections, type Line, paint } from '../text/paint.js';
import { columnsOf } from '../text/wrap.js';
import { impactRows } from './active-impacts.js';
import type { Assessment } from './assessment.js';
import { cardLines } from './card-text.js';
import { clockTimes, NAMED_TARGETS, OFFSETS } from './impact-text.js';
import { nowRows, nowTitle, type Present } from './now.js';
import { rehearsalLines, rehearsals } from './rehearsal.js';
import { fitRows, type Row, rowLines } from './rows.js';
import { NAMED_HOSTS, stateRows, stateTitle } from './state.js';
import { BEFORE_THE_CHANGE, stepCards } from './step-cards.js';

/** What was requested instead of the timeline, for use before or during the maintenance. */
export interface Live {
  readonly present?: Present;
  /** If there is a `present`, the first is its state. */
  readonly states: readonly State[];
  readonly cards: boolean;
  readonly rehearse: boolean;
  /** Nothing is shortened. */
  readonly verbose: boolean;
}

/** The lines of a standard terminal, less one for the prompt. */
const SCREEN = 23;

/** One screen for the present and one for each requested moment, then the cards and experiments. */
export function liveText(assessment: Assessment, live: Live, sources: Sources, look: DisplayOptions): string {
  const { timeline, coverage } = assessment;
  const { present, states, cards, rehearse, verbose } = live;
  const columns = columnsOf(look.columns);
  const times = present ? clockTimes(timeline.window, present.now) : OFFSETS;
  const [targets, hosts] = verbose ? [Infinity, Infinity] : [NAMED_TARGETS, NAMED_HOSTS];
  const unknown: Row = { head: 'unknown', texts: coverage.unrecognized > 0 || coverage.unconfirmed ? [coverageText(coverage)] : [] };
  const more = verbose ? '' : ' More: --verbose';
  const footer = hanging('', `Plan ${timeline.plan} on ${timeline.cluster}.${more}`, columns, 0, 'dim');
  const screens = states.map((state, index): Line[] => {
    const isPresent = present !== undefined && index === 0;
    const title = isPresent ? nowTitle(timeline, present.now, columns) : stateTitle(state, timeline, columns);
    const impacts = isPresent
      ? nowRows(assessment, present, targets)
      : impactRows(assessment, state.at, { ...times, ahead: times.at }, targets);
    const rows = [unknown, ...impacts, ...stateRows(state, times, sources, hosts)];
    const room = SCREEN - title.length - footer.length;
    return [...title, ...rowLines(verbose ? rows : fitRows(rows, columns, room), columns), ...footer];
  });
  const sections = [
    ...screens,
    ...(cards ? stepCards(assessment, { now: present?.now ?? BEFORE_THE_CHANGE.now, times, verbose }) : []).map((card, i) =>
      cardLines(card, i, assessment, times, columns),
    ),
    ...(rehearse ? [rehearsalLines(timeline, columns)] : []),
    ...(cards ? [[...rowLines([unknown], columns), ...footer]] : []),
  ];
  return paint(joinSections(sections), look.colour);
}

/** The same as JSON fields of the timeline, in seconds from the start of the plan. */
export function liveJson(assessment: Assessment, { present, states, cards, rehearse }: Live): Record<string, unknown> {
  const { timeline, hazards } = assessment;
  const all = cards ? stepCards(assessment, { now: present?.now ?? BEFORE_THE_CHANGE.now, times: OFFSETS, verbose: true }) : undefined;
  return {
    ...(hazards.length > 0 && { errors: hazards }),
    ...(present && { now: present.now / 1000 }),
    ...(present?.began !== undefined && { began: present.began }),
    ...(states.length > 0 && { states: states.map(stateJson) }),
    ...(all && { cards: all.map((card) => ({ ...card, from: card.from / 1000, to: card.to / 1000 })) }),
    ...(rehearse && { rehearsals: rehearsals(timeline) }),
  };
}

function stateJson({ at, hosts, clients, ...rest }: State): Record<string, unknown> {
  return {
    at: at / 1000,
    ...rest,
    hosts: hosts.map(({ since, ...host }) => ({ ...host, ...(since !== undefined && { since: since / 1000 }) })),
    clients: clients.map(({ deafSince, why, ...one }) => ({
      ...one,
      ...(deafSince !== undefined && { deafSince: deafSince / 1000 }),
      why: why.map(({ at: time, event }) => ({ at: time / 1000, event })),
    })),
  };
}
