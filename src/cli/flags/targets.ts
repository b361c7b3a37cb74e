import { quoted } from '../../model/command-error.js';
import { type Target, type Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { canonicalPath } from '../../project/discovery/files.js';

/** The requested formats and their destinations. Throws a CommandError if two share a destination. */
export function outputTargets({ format, output, targets }: Values): readonly Target[] {
  if (targets === undefined) return [{ ...(format !== undefined && { format }), ...(output !== undefined && { output }) }];
  const places = new Map<string, Target>();
  for (const target of targets) {
    const screen = target.output === undefined || target.output === '-';
    const place = screen ? '-' : canonicalPath(target.output);
    const there = places.get(place);
    if (there !== undefined)
      throw new CommandError(
        `${there.format} and ${target.format} would both go to ${screen ? 'standard output' : quoted(target.output)}`,
        'give each format its own file: -f sarif -o a.sarif -f markdown -o b.md',
      );
    places.set(place, target);
  }
  return targets;
}
