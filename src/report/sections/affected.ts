import { KINDS } from '../../model/impacts/kinds.js';
import { victimsOf } from '../../model/impacts/victims.js';
import { type Impact, type Timeline } from '../../model/timeline.js';
import { IMPACT_KINDS } from '../../model/impacts/kinds.js';
import { type Line, line } from '../text/paint.js';
import { hang } from '../text/wrap.js';

/** The targets of some impacts, the worst first, and then the workloads on their nodes. */
export const affectedBy = (impacts: readonly Impact[]): string[] => [
  ...new Set([...victimsOf(impacts), ...impacts.flatMap(({ owners = [] }) => owners).sort()]),
];

/** Every affected workload and Service, by kind of impact. Headings name only the first few. */
export function affectedObjects({ impacts }: Timeline, columns: number): Line[] {
  const row = (what: string, names: readonly string[]) =>
    names.length === 0 ? [] : hang('  ', `${what}: ${names.join(', ')}`, columns, 4);
  const rows = IMPACT_KINDS.flatMap((kind) => {
    const own = impacts.filter((impact) => impact.kind === kind);
    const felt = new Set(affectedBy(own.filter(({ covered }) => !covered)));
    const minor = affectedBy(own).filter((name) => !felt.has(name));
    return [...row(KINDS[kind].noun, [...felt]), ...row(`${KINDS[kind].noun}, without noticeable effect`, minor)];
  });
  return rows.length === 0 ? [] : [line('AFFECTED WORKLOADS AND SERVICES', 'bold'), ...rows.map((row) => line(row))];
}
