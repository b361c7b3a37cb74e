import { isSlow } from './slow.js';

/** Each group of tests has an npm script, and `node` is `npm test`. `properties` repeats the property tests of `node` and `slow` with more cases. */
export const GROUPS = ['checks', 'node', 'slow', 'programs', 'corpus', 'properties', 'install', 'lab'] as const;
export type Group = (typeof GROUPS)[number];

/** The modules, relative to `test/`, that put single tests of a file into another group. */
const DECLARED_BY: Partial<Record<Group, string>> = { programs: 'requires.ts', corpus: 'corpus.ts', properties: 'property.ts' };

/** The group in which a file runs a test that is declared for `group`. */
export const groupIn = (name: string, group: Group): Group => (group === 'node' && isSlow(name) ? 'slow' : group);

/** The group of a file whose tests all belong to one. */
export function groupOfFile(name: string): Group | undefined {
  if (name.startsWith('lab/')) return 'lab';
  if (name === 'tooling/checks.test.ts') return 'checks';
  return name === 'tooling/install.test.ts' ? 'install' : undefined;
}

/** Whether the name of a file allows tests of a group. Other files need not be bundled. */
export function mayBelongTo(name: string, group: Group): boolean {
  const whole = groupOfFile(name);
  return whole === undefined ? group === groupIn(name, 'node') || group in DECLARED_BY : whole === group;
}

/** Whether a file may have tests of a group. `imports` are the modules of `test/` that it loads, directly or not. */
export function mayHaveTests(name: string, imports: ReadonlySet<string>, group: Group): boolean {
  const whole = groupOfFile(name);
  if (whole !== undefined) return whole === group;
  return group === groupIn(name, 'node') || imports.has(DECLARED_BY[group] ?? '');
}
