/** Records the values that a chart's schema refuses. */
import { uniqueBy } from '../../model/collections.js';
import { valueAtKeys } from '../../model/values.js';
import { placeOfValue } from '../overrides/value-paths.js';
import type { Refusal, Release, RenderContext } from './context.js';
import { RenderError } from './tools.js';
import { MISSING, NOT_ALLOWED, type Violation, violationsIn } from './values-schema.js';

/** Text that Flux, SOPS or a plugin of Argo CD replaces before Helm sees it. */
const PLACEHOLDER = /\$\{|ENC\[|<path:/;

/**
 * Runs `validate`, which is helm with schema validation, and tells whether it succeeded. `dependencies` are the keys that hold the
 * values of dependencies.
 */
export function passesSchema(
  context: RenderContext,
  release: Release,
  hasUnknownValues: boolean,
  dependencies: () => readonly string[],
  validate: () => unknown,
): boolean {
  try {
    validate();
    return true;
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    const refusalOf = ({ chart, path: inner, problem }: Violation): Refusal[] => {
      const path = dependencies().includes(chart) ? [chart, ...inner] : inner;
      const value = valueAtKeys(release.values, path);
      const isOwn = problem === NOT_ALLOWED || (problem !== MISSING && typeof value !== 'object');
      if (hasUnknownValues && (value === undefined || !isOwn)) return [];
      if (problem !== NOT_ALLOWED && PLACEHOLDER.test(JSON.stringify(value ?? ''))) return [];
      const place = placeOfValue(context.tree, release, path, value) ?? release.place;
      return [{ chart, path: path.join('.'), problem, place }];
    };
    context.refusals.push(...uniqueBy(violationsIn(error.output).flatMap(refusalOf), JSON.stringify));
    return false;
  }
}
