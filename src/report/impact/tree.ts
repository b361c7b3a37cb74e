/** The tree of what relies on an entity, as lines of text. Pure, so that `impact` and `review` show the same. */
import type { Edge } from '../../model/edge.js';
import type { Gap } from '../../kubernetes/dependencies/gaps.js';
import type { ImpactTree } from '../../kubernetes/dependencies/impact.js';
import type { Locate } from '../../source/source.js';
import { cells } from '../text/escape.js';
import { type Line, line } from '../text/paint.js';
import type { Masked } from '../../model/masked.js';

export interface TreeOptions {
  readonly width: number;
  readonly unicode: boolean;
  /** Shows all evidence of a dependent, not only the first few. */
  readonly verbose?: boolean | undefined;
}

const MOST_EVIDENCE = 3;
const WHEN: Readonly<Record<Edge['when'], string | undefined>> = {
  start: 'to start',
  run: undefined,
  stop: 'to stop',
  request: 'for API requests',
};

function evidenceOf(edge: Edge, locate: Locate): string {
  const { file, line: number } = locate(edge.place);
  const notes = [
    edge.port === undefined ? undefined : `port ${edge.port}`,
    edge.type === 'address' && edge.toPods ? `pod ${edge.toPods.join(', ')}` : undefined,
    edge.type === 'owner' ? 'owned by it' : WHEN[edge.when],
    edge.optional && 'optional',
    edge.basis === 'inferred' && 'inferred',
    edge.problem,
  ].filter(Boolean);
  return `${edge.via}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}  ${file}:${number}`;
}

function branchLines(tree: ImpactTree, indent: string, isLast: boolean, locate: Locate, options: TreeOptions): Line[] {
  const [fork, end, bar] = options.unicode ? ['├─ ', '└─ ', '│  '] : ['|- ', '`- ', '|  '];
  const below = indent + (isLast ? '   ' : bar);
  const { id, edges, share, repeated, dependents } = tree;
  const extent = share ? `, ${share.affected} of ${share.of} ${share.unit}` : '';
  const title = `${indent}${isLast ? end : fork}${id}${extent}${repeated ? ' (expanded elsewhere)' : ''}`;
  const shown = options.verbose ? edges : edges.slice(0, MOST_EVIDENCE);
  const evidence = shown.map((edge) => evidenceOf(edge, locate));
  if (shown.length < edges.length) evidence.push(`and ${edges.length - shown.length} more`);
  const fits = evidence.length === 1 && cells(`${title}: ${evidence[0]}`) <= options.width;
  const own: Line[] = fits
    ? [[{ text: `${title}: ` }, { text: evidence[0]!, style: 'dim' }]]
    : [line(title), ...evidence.map((text): Line => [{ text: below + (dependents.length > 0 ? bar : '   ') }, { text, style: 'dim' }])];
  return [...own, ...dependents.flatMap((one, index) => branchLines(one, below, index === dependents.length - 1, locate, options))];
}

export function impactLines(tree: Masked<ImpactTree>, locate: Locate, options: TreeOptions): Line[] {
  const { id, dependents } = tree;
  if (dependents.length === 0) return [line(`Nothing in the input relies on ${id}`, 'bold')];
  return [line(id, 'bold'), ...dependents.flatMap((one, index) => branchLines(one, '', index === dependents.length - 1, locate, options))];
}

export function gapLines(gaps: readonly Gap[]): Line[] {
  if (gaps.length === 0) return [];
  return [line('Not in the input, so more may rely on it:'), ...gaps.map(({ missing, effect }) => line(`  ${missing}: ${effect}`, 'dim'))];
}
