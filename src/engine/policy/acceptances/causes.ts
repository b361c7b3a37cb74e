/** A warning that only explains the tolerated outages of workloads is tolerated with them. */
import type { ReportedFinding } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { qualifiedName } from '../../../model/resource.js';
import { outageName, type Toleration } from '../../../model/toleration.js';
import { meaningOf } from '../../decision/meaning.js';
import { subjectOf } from '../../decision/subjects.js';
import type { AcceptanceReader } from './acceptance.js';
import type { Applied } from './apply.js';

function workloadsBehind({ subjects = [] }: ReportedFinding, inventory: Inventory): string[] {
  const workloads = subjects.flatMap(({ name }) => subjectOf(inventory, { kind: 'service-unreachable', target: name })?.workloads ?? []);
  return [...subjects.map(({ name }) => name), ...workloads.map(qualifiedName)];
}

const isExplainedBy = (cause: ReportedFinding, outage: ReportedFinding): boolean =>
  outage.plan === cause.plan &&
  outage.cluster === cause.cluster &&
  cause.explains!.some((kind) => outage.rule === outageName({ kind })) &&
  (outage.steps ?? []).some((step) => cause.steps?.includes(step));

/** `applied` is the result of the tolerations. A warning that names a further workload stays open. */
export function toleratedCauses(applied: Applied, inventoryOf: (finding: ReportedFinding) => Inventory | undefined): AcceptanceReader {
  const outages = applied.findings.filter(({ impacts, severity, tolerated }) => impacts && (severity !== 'info' || tolerated));
  return (finding) => {
    const { rule, severity, explains, harms, doubt, concerns = [] } = finding;
    if (applied.matches.length === 0 || severity !== 'warning' || !explains || harms || doubt || meaningOf(finding) !== 'harm') return [];
    const inventory = inventoryOf(finding);
    const effects = outages.filter((outage) => isExplainedBy(finding, outage));
    if (!inventory || effects.length === 0 || effects.some((outage) => outage.severity !== 'info' || !outage.subjects)) return [];
    const covered = new Set(effects.flatMap((outage) => workloadsBehind(outage, inventory)));
    if (!concerns.flatMap(({ targets }) => targets).every((name) => covered.has(name))) return [];
    const { acceptance } = effects[0]!.tolerated![0]!;
    return [{ source: { ...acceptance, by: acceptance.by as Toleration['by'] }, target: rule }];
  };
}
