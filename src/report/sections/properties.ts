import { propertySentences } from '../../engine/decision/properties.js';
import type { Timeline } from '../../model/timeline.js';
import { hanging } from '../text/frame.js';
import type { Line, Style } from '../text/paint.js';

/** What is proved about the procedure, for a terminal. */
export const propertyLines = (timeline: Timeline | undefined, columns: number, lead = '', style?: Style): Line[] =>
  (timeline ? propertySentences(timeline) : []).flatMap((text) => hanging(lead, text, columns, lead.length + 2, style));
