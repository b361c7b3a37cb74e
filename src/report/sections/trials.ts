/** Names the changes that a review has simulated, and that its input does not have. */
import type { Report } from '../../model/report.js';
import { hanging } from '../text/frame.js';
import { type Line, paint } from '../text/paint.js';

type Trials = Pick<Report, 'trials'>;

/** One sentence for each trial. */
export const trialSentences = ({ trials = [] }: Trials): string[] =>
  trials.map((trial) => `TRIAL: this result assumes a change that has not been made: ${trial}.`);

/** Those sentences, wrapped. */
export const trialLines = (report: Trials, columns: number): Line[] =>
  trialSentences(report).flatMap((text) => hanging('', text, columns, 2, 'warning'));

/** A plain text below those sentences. */
export const withTrials = (text: string, report: Trials, columns: number): string =>
  report.trials?.length ? `${paint(trialLines(report, columns), false)}\n${text}` : text;
