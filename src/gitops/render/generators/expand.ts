/** Renders a part of an ApplicationSet once for each set of parameters. */
import type { Json } from '../../../model/values.js';
import { mapStrings } from '../../desired/values.js';
import type { RenderContext } from '../context.js';
import { evaluateGoTemplates, type Evaluation } from './go-template.js';
import { type Dialect, fill, NotExpanded, UnknownParameters } from './parameters.js';

export interface Expansion extends Dialect {
  readonly context: RenderContext;
  /** Some parameters only stand for those of registered clusters. */
  readonly hasClusters: boolean;
}

/** An action that reads a parameter of the cluster, or all parameters. */
const READS_CLUSTER = /\{\{[^{}]*?(?:(?<!\w)\.(?:metadata|project|name|nameNormalized|server)\b|(?<![\w"])[.$][\s)}|])/;

/** Without Go templates, an unknown parameter stays as it is written. Throws a RenderError or NotExpanded. */
export function expand<T>(expansion: Expansion, part: T, sets: readonly Json[]): T[] {
  const each = (evaluate: (evaluation: Evaluation) => unknown): T[] =>
    sets.map(
      (parameters) =>
        mapStrings(part, (text) => {
          const filled = fill(text, parameters, expansion);
          return expansion.isGo && filled.includes('{{') ? evaluate({ text, parameters }) : filled;
        }) as T,
    );
  if (/\{\{[^"\\]*":/.test(JSON.stringify(part))) throw new NotExpanded('has a template in a key, which is not supported');
  const open: Evaluation[] = [];
  const filled = each((evaluation) => open.push(evaluation));
  if (open.length === 0) return filled;
  if (expansion.hasClusters && open.some(({ text }) => READS_CLUSTER.test(text)))
    throw new UnknownParameters('depends on the names or labels of registered clusters');
  const results = evaluateGoTemplates(expansion.context.tools, open, expansion).values();
  return each(() => results.next().value);
}
