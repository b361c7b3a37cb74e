/** How long the slow files took when they were last recorded. This only decides the order: a missing or outdated entry costs time at most. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Group } from './groups.js';
import type { Result } from './pool.js';

const FILE = new URL('durations.json', import.meta.url);
/** Seconds by group and file. */
const table: Partial<Record<Group, Record<string, number>>> = JSON.parse(readFileSync(FILE, 'utf8'));
/** Files that take fewer seconds are not recorded. */
const SHORT = 2;

export const expectedSeconds = (name: string, groups: readonly Group[]): number =>
  groups.reduce((sum, group) => sum + (table[group]?.[name] ?? 0), 0) || SHORT / 4;

/** Replaces the entries of the files that ran, and drops those of files that no longer exist. */
export function recordDurations(group: Group, results: readonly Result[]): void {
  const measured = Object.fromEntries(results.map(({ name, seconds }) => [name, Math.round(seconds)]));
  const entries = Object.entries({ ...table[group], ...measured })
    .filter(([name, seconds]) => seconds >= SHORT && existsSync(new URL(`../${name}`, import.meta.url)))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(FILE, `${JSON.stringify({ ...table, [group]: Object.fromEntries(entries) }, undefined, 2)}\n`);
}
