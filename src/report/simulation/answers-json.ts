import type { Answers, Waits } from '../../model/answers.js';

export const seconds = (ms: number): number => ms / 1000;
export const secondsOrNull = (ms: number | null): number | null => (ms === null ? null : seconds(ms));

/** The answers to additional questions, in seconds. `null` means no end. */
export function answersJson({ spare, waits, faults, stops, stopsOf, noReturn }: Answers): Record<string, unknown> {
  const stretch = ({ from, to }: { readonly from: number; readonly to: number | null }) => ({ from: seconds(from), to: secondsOrNull(to) });
  return {
    spare: spare.map(({ without, ...rest }) => ({ ...rest, without: without.map(stretch) })),
    waits: { ...waits, ...waited(waits), ...(waits.within && { within: { ...waits.within, ...waited(waits.within) } }) },
    faults: {
      tried: faults.tried,
      of: faults.of,
      faults: faults.faults.map(({ host, step, breaks }) => ({
        host,
        step,
        breaks: breaks.map(({ kind, fresh, nodes, from, to, fraction, times }) => ({
          kind,
          fresh,
          nodes,
          ...stretch({ from, to }),
          fraction,
          times: times.map(stretch),
        })),
      })),
    },
    stops: stops.map(({ stop, goOn, general: _, ...rest }) => ({ ...rest, stop: secondsOrNull(stop), goOn: secondsOrNull(goOn) })),
    stopsOf,
    noReturn,
  };
}

/** Suggested waits and the impacts that they shorten, in seconds. */
const waited = ({ gaps, shortens, adds }: Pick<Waits, 'gaps' | 'shortens' | 'adds'>) => ({
  gaps: gaps.map(({ after, before, now, least }) => ({ after, before, now: seconds(now), least: seconds(least) })),
  shortens: shortens.map(({ kind, was, is }) => ({ kind, was: secondsOrNull(was), is: secondsOrNull(is) })),
  adds: seconds(adds),
});
