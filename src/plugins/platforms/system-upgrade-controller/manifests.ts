/** Converts the system-upgrade-controller Plans that a runbook contains inline to steps. */
import type { Inventory } from '../../../model/inventory.js';
import { type ActionStep, actionsOf, type Caveat, type Step } from '../../../model/plan.js';
import type { ManifestsPart, ManifestSteps } from '../../../input/runbooks/subject-parts.js';
import { hasUnknown } from '../../../source/shell.js';
import { parseYaml } from '../../../source/yaml/parse.js';
import type { UpgradePlan } from '../../../input/read/fragment.js';
import { readDocument } from '../../../input/read/kubectl/kubectl.js';
import { unawaited, upgradeBy, withUpgradePlans } from './applied-plans.js';
import type { StepDocument } from '../../../model/step-document.js';
import { versionIn } from '../../../input/runbooks/commands/versions.js';
import { PLAN_GROUP } from './platform.js';
import { declaredSteps } from '../../../input/runbooks/documents.js';
import type { Json } from '../../../model/values.js';

const NOWHERE = { file: '', pointer: '' };

function plansIn(text: string): UpgradePlan[] {
  if (!text.includes(PLAN_GROUP)) return [];
  // An unknown value becomes a plain scalar that does not parse as a version.
  const { documents } = parseYaml('', hasUnknown(text) ? text.replaceAll(/[\uFDD0\uFDD1]/g, '_') : text);
  return documents.flatMap((document) => readDocument(document, NOWHERE).fragments.flatMap(({ upgradePlans = [] }) => upgradePlans));
}

/** Whether an upgrade has no target version, and is therefore simulated as a restart. */
const lacksVersion = ({ action, to = '' }: ActionStep): boolean => action === 'upgrade' && versionIn(to) === undefined;

const UNKNOWN_VERSION: Caveat = {
  key: 'Plan version',
  severity: 'warning',
  message: 'the target version is unknown, so the upgrade is simulated as a restart and the changes in that version are not checked',
  advice: 'set spec.version of the Plan',
};

const actionDocument = (step: ActionStep): Json => ({
  action: lacksVersion(step) ? 'restart' : step.action,
  ...(step.component !== undefined && { component: step.component }),
  ...(step.to !== undefined && !lacksVersion(step) && { to: step.to }),
  controller: step.controller,
  ...(step.flags && { flags: step.flags }),
  ...(step.wait && { wait: `${Math.round(step.wait.likely / 1000)}s` }),
});

function parallelRollouts(steps: readonly Step[]): StepDocument[] {
  const documents = steps.flatMap((step) =>
    step.kind === 'each'
      ? {
          each: { nodes: step.nodes.names, batch: step.batch },
          steps: declaredSteps(step.steps.flatMap((one) => (one.kind === 'action' ? actionDocument(one) : []))),
        }
      : [],
  );
  return documents.length > 1 ? [{ parallel: documents }] : documents;
}

/** What applying a manifest does to the nodes, as in `withUpgradePlans`. */
function readText(text: string, inventory: Inventory): ManifestSteps {
  const plans = plansIn(text);
  const phases = [false, true].map((isLater) =>
    plans.filter(({ after }) => (after !== undefined) === isLater).flatMap((plan) => upgradeBy(plan, { id: '', at: NOWHERE }, inventory)),
  );
  const caveats = phases.flat().flatMap((step) => step.caveats ?? []);
  return {
    steps: phases.flatMap(parallelRollouts),
    caveats: actionsOf(phases.flat()).some(lacksVersion) ? [...caveats, UNKNOWN_VERSION] : caveats,
  };
}

export const manifests: ManifestsPart = { readText, expand: withUpgradePlans, check: unawaited };
