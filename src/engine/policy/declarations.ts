import { type Declaration, parseScalableOption } from '../../model/declaration.js';
import type { ProjectOptions } from '../../model/options.js';
import type { Configuration } from './settings.js';

/** Returns a function that gives what owners have declared about workloads, in the configuration of a file and in the options. */
export function declarationsUnder(config: Configuration, { scalable = [] }: ProjectOptions): (file: string) => readonly Declaration[] {
  const given = scalable.flatMap((text) => parseScalableOption(text) ?? []);
  return (file) => [...(config.of(file).declarations ?? []), ...given];
}
