import { describeRow, type RowUse, type UsedRow } from '../../model/command-row.js';
import { type Place, placeKey } from '../../model/place.js';
import { byPosition } from '../../model/reading.js';
import type { Sources } from '../reporter.js';

/** Each row of `commands` once, in the order of the configuration. */
export function usedRows(uses: readonly RowUse[], { locate }: Sources): UsedRow[] {
  const positionsOf = (places: readonly Place[]): string[] => {
    const sorted = places.map((place) => locate(place)).sort(byPosition);
    return [...new Set(sorted.map(({ file, line }) => `${file}:${line}`))];
  };
  const sorted = uses.toSorted((a, b) => byPosition(locate(a.row.place), locate(b.row.place)));
  return [...Map.groupBy(sorted, ({ row }) => placeKey(row.place)).values()].map((same) => {
    const { row } = same[0]!;
    return { text: describeRow(row), position: positionsOf([row.place])[0]!, uses: positionsOf(same.map(({ place }) => place)) };
  });
}
