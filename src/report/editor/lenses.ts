/** What is proved about a plan, to be shown above its file. */
import { propertySentences } from '../../engine/decision/properties.js';
import { escape } from '../../model/escape.js';
import { severalClusters } from '../findings/description.js';
import type { LintedDocument } from './annotations.js';

export interface Lens {
  readonly file: string;
  /** One line of plain text. */
  readonly text: string;
}

export function lensesOf({ file, report: { timelines } }: LintedDocument): Lens[] {
  const own = timelines.filter(({ planFile }) => planFile === file);
  const hasSeveralPlans = own.some(({ plan }) => plan !== own[0]!.plan);
  return own.flatMap((timeline) => {
    const subject = [...(hasSeveralPlans ? [timeline.plan] : []), ...(severalClusters(timelines) ? [timeline.cluster] : [])].join(' on ');
    return propertySentences(timeline).map((text) => ({ file, text: escape(subject ? `${subject}: ${text}` : text) }));
  });
}
