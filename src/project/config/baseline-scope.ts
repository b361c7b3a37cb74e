import { dirname } from 'node:path';
import type { AcceptedDocument } from '../../generated/documents.js';
import type { Parser } from '../../gitops/parser.js';
import { read } from '../../input/load/read.js';
import { baselinePath } from './baselines.js';
import { loadConfiguration } from './settings.js';
import { canonicalPath } from '../discovery/files.js';
import { discoverInputs } from '../discovery/discover.js';
import type { Analysis } from '../analyze.js';
import type { RunOptions } from '../../model/options.js';
import { coversSuppression } from '../../engine/policy/project-policy.js';
import { NO_PROGRESS } from '../../model/progress.js';

/**
 * Whether a run covered everything that a baseline entry can refer to: the baseline's whole folder, or every document of the entry's plan
 * and cluster. If a file there is unreadable, only the first case counts.
 */
export function baselineScope(
  file: string,
  { configuration: config, parsed }: Analysis,
  paths: readonly string[],
  options: RunOptions,
  parse: Parser,
): (entry: AcceptedDocument) => boolean {
  const place = { file, pointer: '' };
  if (coversSuppression({ by: 'baseline', rules: [], place }, paths.map(config.pathOf), new Set(), options)) return () => true;
  const configured = config.all().filter((settings) => baselinePath(settings) === file);
  const folders = new Set([dirname(file), ...configured.map((settings) => (settings.file === undefined ? '.' : dirname(settings.file)))]);
  const all = discoverInputs([...folders], undefined, loadConfiguration(options.config), NO_PROGRESS, undefined, { parse });
  if (all.problems.length > 0 || all.parsed.some(({ problems }) => problems.length > 0)) return () => false;
  const files = new Set(parsed.map((one) => canonicalPath(one.file)));
  const { pairs } = read(all.parsed);
  return ({ plan, cluster }: AcceptedDocument): boolean => {
    const own = pairs.filter((pair) => pair.plan.name === plan && pair.inventory.name === cluster);
    return (
      own.length > 0 && own.every((pair) => [pair.plan.at.file, ...pair.inventory.files].every((one) => files.has(canonicalPath(one))))
    );
  };
}
