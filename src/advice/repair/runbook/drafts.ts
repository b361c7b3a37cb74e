/** The edits of a runbook that may repair one mistake, the shortest first. None is shown until its text has been linted. */
import type { Parsed } from '../../../input/read/fragment.js';
import { WORK_FAILURE_IGNORED, WRONG_WAIT } from '../../../model/mistake-rules.js';
import type { Repair } from '../../../model/mistake.js';
import type { Place } from '../../../model/place.js';
import type { Pair } from '../../../model/plan.js';
import type { Source } from '../../../source/source.js';
import type { Change } from '../change.js';
import type { Edit } from '../edit.js';
import { failureEdits, taskRemoval } from './ansible.js';
import { exitOnFailure } from './shell-failure.js';
import { loopRemoval } from './shell.js';
import { changesOf, suggest, suggestOption } from './suggestions.js';

/** Makes the runbook stop if a command fails. */
function stopping(place: Place, source: Source, format: string): Edit[] {
  if (format === 'ansible') return failureEdits({ at: place }, source);
  return format === 'shell' ? exitOnFailure(source, source.locate(place.pointer)) : [];
}

function removing(place: Place, source: Source, format: string): Edit[] {
  if (format === 'ansible') return taskRemoval({ at: place }, source);
  return format === 'shell' ? loopRemoval(source, source.locate(place.pointer)) : [];
}

/** A part of a diff is not safe to apply, so a draft has all its edits. */
export function draftsOf(
  { rule, mistake: { place }, option, repaired, waitFault }: Repair,
  pair: Pair,
  { reader: { format }, aliases }: NonNullable<Parsed['runbook']>,
  sources: ReadonlyMap<string, Source>,
): (readonly Change[])[] {
  if (option) return [suggestOption(place, option, sources, format)].filter(({ length }) => length > 0);
  const { edits, instructions } = suggest(pair, repaired, sources, { format, aliases }, true);
  const source = sources.get(place.file)!;
  const stops = waitFault === 'ignored' || rule === WORK_FAILURE_IGNORED ? stopping(place, source, format) : [];
  const removals = rule === WRONG_WAIT && waitFault === 'early' ? removing(place, source, format) : [];
  const ofWait = [...stops, ...removals];
  const whole = instructions.length > 0 || edits.length === 0 ? [] : [...(ofWait.length > 0 ? [[...edits, ...ofWait]] : []), edits];
  return [stops, ...whole, removals].map((draft) => changesOf(draft, sources)).filter(({ length }) => length > 0);
}
