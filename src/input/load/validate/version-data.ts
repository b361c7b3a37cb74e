import {
  dataDate,
  isBeyondTables,
  isDataStale,
  newestMinor,
  notesUpTo,
  type Program,
  PROGRAM_NAMES,
} from '../../../kubernetes/versions/releases.js';
import { versionTablesOf } from '../../../kubernetes/versions/tables.js';
import { type Finding, type Severity, VERSION_DATA } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, type Plan } from '../../../model/plan.js';
import { identified, type Wording } from '../../../model/wording.js';
import { distributionOn, isAllOfKubernetes } from '../../../kubernetes/platforms/components.js';
import { unusedInput } from '../../read/explain/problem.js';
import type { Unused } from '../../../model/doubt.js';
import { ONLY_OLD } from './stale.js';

const KUBERNETES_PARTS = /^(?:control-plane|kubelet|kube-(?:proxy|apiserver|controller-manager|scheduler))$/;

function upgradedProgram({ component }: ActionStep): Program | undefined {
  if (component === 'etcd') return 'etcd';
  return isAllOfKubernetes(component) || distributionOn(component) || KUBERNETES_PARTS.test(component!) ? 'kubernetes' : undefined;
}

/** A finding about missing version data. `label` is also printed as the verdict, so it must be a whole clause. */
const coverageGap = (step: ActionStep, message: Wording, label: string, account: Unused & { severity?: Severity }): Finding => ({
  ...unusedInput(VERSION_DATA, placeOf(step, 'to'), message, label, account),
  remediation: 'read the release notes, and update premortem or add version tables of your own',
});

/** False only if the input shows that everything runs the step's version already. */
function mayChangeVersion(step: ActionStep, { kubernetesVersion, nodes, etcd }: Inventory): boolean {
  const ofNodes = nodes.flatMap(({ kubeletVersion, kubeProxyVersion = kubeletVersion }) => [kubeletVersion, kubeProxyVersion]);
  const current = upgradedProgram(step) === 'etcd' ? [etcd?.version] : [kubernetesVersion, ...ofNodes];
  return current.some((version) => version === undefined || version.replace(/^v/, '') !== step.to?.replace(/^v/, ''));
}

/** Reports the upgrades that the version tables do not fully cover, once for each target. */
export function versionDataProblems(plan: Plan, inventory: Inventory, today: string | undefined): Finding[] {
  const upgrades = actionsOf(plan.steps).filter((step) => step.action === 'upgrade' && upgradedProgram(step) !== undefined);
  if (upgrades.length === 0) return [];
  const tables = versionTablesOf(inventory);
  const targets = upgrades.filter((step, index) => upgrades.findIndex(({ to }) => to === step.to) === index);
  const found = targets.flatMap((step) => {
    const [program, to = ''] = [upgradedProgram(step)!, step.to];
    const target = `${PROGRAM_NAMES[program]} ${to}`;
    if (isBeyondTables(tables, program, to)) {
      const text = `${target} is newer than the version data (${newestMinor(tables, program)}, as of ${dataDate(tables, program)}): its removals and defects are unknown`;
      return coverageGap(step, identified(text, 'versions/newer-target', target), 'the target is newer than the version data', {
        doubt: {},
      });
    }
    const last = notesUpTo(tables, program, to);
    if (last === undefined) return [];
    const text = `the version data covers ${target} only up to ${last}: later removals and defects are unknown`;
    return coverageGap(step, identified(text, 'versions/partly-covered', target), 'the version data of the target is incomplete', {
      severity: 'info',
      doubt: {},
    });
  });
  const change = upgrades.find((step) => mayChangeVersion(step, inventory));
  if (!change || today === undefined || !isDataStale(tables, today)) return found;
  const text = `the version data is of ${dataDate(tables, 'kubernetes')}, more than two release cycles ago: defects found since are unknown`;
  return [...found, coverageGap(change, identified(text, 'versions/stale'), 'the version data is out of date', ONLY_OLD)];
}
