import { unlessThrows } from '../../../model/values.js';
import type { Budget } from '../cel/evaluate.js';
import type { Match } from '../join.js';
import type { Template } from '../cel/template.js';

/** A plural count to render with, so that messages can be compared regardless of their real counts. */
const PLACEHOLDER_COUNT = 2;

/**
 * Gives matches that differ only in their node count the total count, so that they form one finding. Node rows are also split by fields
 * that the rule does not mention. The other rows of the matches must be identical.
 */
export function mergeNodeCounts(matches: readonly Match[], say: Template, budget: Budget): readonly Match[] {
  const name = Object.entries(matches[0]?.rows ?? {}).find(([, { relation }]) => relation.fields['count']?.type === 'int')?.[0];
  if (name === undefined || matches.length < 2) return matches;
  const groups = new Map<string, Match[][]>();
  for (const match of matches) {
    const text = renderWithoutCount(match, name, say, budget);
    // Rendering fails again later, where the error is reported after the earlier findings.
    if (text === undefined) return matches;
    const same = groups.get(text) ?? [];
    groups.set(text, same);
    const group = same.find(([first]) => haveSameOtherRows(first!, match, name));
    if (group) group.push(match);
    else same.push([match]);
  }
  return [...groups.values()].flat().flatMap((group) => {
    if (group.length === 1) return group;
    const all = nodesIn(group.map(({ rows }) => rows[name]!.row));
    return group.map((match) => ({ ...match, rows: withCount(match, name, all) }));
  });
}

/** Counts distinct nodes: by name if every row lists names, otherwise by the location of each row. */
function nodesIn(rows: readonly Match['rows'][string]['row'][]): number {
  const names = rows.map(({ values }) => values['nodes']);
  if (names.every(Array.isArray)) return new Set(names.flat()).size;
  const counts = new Map<string, number>();
  for (const { place, values } of rows) {
    const key = `${place.file}\0${place.pointer}`;
    counts.set(key, Math.max(counts.get(key) ?? 0, Number(values['count'] ?? 0)));
  }
  return [...counts.values()].reduce((sum, count) => sum + count, 0);
}

function renderWithoutCount(match: Match, name: string, say: Template, budget: Budget): string | undefined {
  return unlessThrows(() => say(withCount(match, name, PLACEHOLDER_COUNT), budget));
}

function withCount({ rows }: Match, name: string, count: number): Match['rows'] {
  const { relation, row } = rows[name]!;
  return { ...rows, [name]: { relation, row: { ...row, values: { ...row.values, count } } } };
}

const haveSameOtherRows = (one: Match, other: Match, except: string): boolean =>
  Object.keys(one.rows).every((name) => name === except || one.rows[name]!.row === other.rows[name]!.row);
