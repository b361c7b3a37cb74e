/** An upgrade of all packages replaces the kubelet only after its hold was released. */
import { type Call, callsOf } from '../../../../model/effects.js';
import type { Inventory } from '../../../../model/inventory.js';
import type { ActionStep, Plan } from '../../../../model/plan.js';
import { hostsOf, rewriteActions } from './rewrite.js';

/** The packages of Kubernetes are held or excluded (https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/). */
const HOLD = /\b(?:apt-mark (un)?hold|versionlock (?:add|(delete))) [^;&|]*\bkube(?:let|\*)/g;
const IGNORES_EXCLUDES = /--disableexcludes|disable_excludes=/;

const upgradesAll = ({ effect, tags = [] }: Call): boolean => tags.includes('upgrades-packages') && effect.kind !== 'install-packages';

export function upgradesOfUnheldKubelets(plan: Plan, inventory: Inventory): Set<ActionStep> {
  const upgrades = new Set<ActionStep>();
  const released = new Set<string>();
  rewriteActions(plan, (step, batch) => {
    if (step.action !== 'run') return undefined;
    const { command = '' } = step;
    const hosts = (): string[] => hostsOf(step.nodes ?? batch, inventory);
    const changes = [...command.matchAll(HOLD)].map(([, unhold, deletion]) => (unhold ?? deletion) !== undefined);
    const isReleased = (): boolean =>
      changes.includes(true) || IGNORES_EXCLUDES.test(command) || hosts().some((host) => released.has(host));
    if (callsOf(step).some(upgradesAll) && isReleased()) upgrades.add(step);
    for (const host of changes.length > 0 ? hosts() : []) released[changes.at(-1) ? 'add' : 'delete'](host);
    return undefined;
  });
  return upgrades;
}
