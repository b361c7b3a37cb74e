import { type Fix, FIXES } from '../../../kubernetes/versions/defects.js';
import { dataDate, newestMinor } from '../../../kubernetes/versions/releases.js';
import { BUILT_IN_TABLES } from '../../../kubernetes/versions/tables.js';
import { nodesInTree, type Syntax } from '../cel/syntax.js';
import type { AffectedVersions } from '../../../model/rule-description.js';

/** The distinct defects that a condition tests with `affected(...)`, except under a negation. */
export function defectsIn(syntax: Syntax): string[] {
  const nodes = nodesInTree(syntax, ({ op }) => op !== '!_');
  const asked = nodes.map((node) => (node.op === 'call' && node.args[0] === 'affected' ? node.args[1][0] : undefined));
  return [...new Set(asked.flatMap((defect) => (defect?.op === 'value' ? [String(defect.args)] : [])))];
}

export function versionsOf(defects: readonly string[]): AffectedVersions[] {
  const fixes = defects.flatMap((id): Fix[] => (Object.hasOwn(FIXES, id) ? [FIXES[id as keyof typeof FIXES]] : []));
  return fixes.map((fix) => ({ ...(fixes.length > 1 && { what: fix.what }), since: sinceOf(fix), until: untilOf(fix) }));
}

function sinceOf({ since, introduced, in: components }: Fix): string {
  const patches = Object.entries(introduced ?? {}).map(([minor, patch]) => `${minor}.${patch}`);
  const first = since ?? (patches.length > 0 ? patches.join(', ') : undefined);
  const whose = components.join(' and ');
  return first === undefined ? `every ${whose} before the fix: no first version is known` : `${whose} ${first}`;
}

function untilOf({ program, fixed, from, introduced }: Fix): string {
  const newest = newestMinor(BUILT_IN_TABLES, program);
  const branches = Object.entries(fixed);
  const patches = branches.flatMap(([minor, patch]) => (patch === 'never' ? [] : [`${minor}.${patch}`]));
  // A defect introduced by patch releases never reached a later minor version. Nothing is claimed about unreleased ones.
  const later = introduced || Number(from.split('.')[1]) > Number(newest.split('.')[1]) ? [] : [`${from}.0`];
  const never = branches.flatMap(([minor, patch]) => (patch === 'never' ? [minor] : []));
  const all = [...patches, ...later];
  return [
    all.length > 0 ? all.join(', ') : `no release up to ${newest}, as of ${dataDate(BUILT_IN_TABLES, program)}`,
    ...(never.length > 0 ? [`never in ${never.join(', ')}`] : []),
  ].join('; ');
}
