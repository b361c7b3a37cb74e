/** The upgrades that the steps of a runbook already carry out. */
import type { Inventory } from '../../../model/inventory.js';
import type { NodeTarget } from '../../../model/plan.js';
import { parseCommand } from '../../commands/parse.js';
import { selectNodes } from '../../../read/pools/groups.js';
import { PROGRAMS } from '../../commands/programs.js';
import { terraform } from '../../commands/programs/terraform.js';
import { leavesOf } from '../../groups.js';
import type { RunbookStep, StepDocument } from '../../runbook.js';
import { disruptionsOf } from '../disruptions.js';

export interface CommandedUpgrades {
  readonly controlPlane: boolean;
  readonly pools: boolean;
  /** Nodes that the runbook drains or removes itself. */
  readonly drained: ReadonlySet<string>;
  /** The runbook drains nodes, or creates or deletes a pool. */
  readonly isManual: boolean;
  readonly version: string | undefined;
}

function clusterSteps({ document }: RunbookStep): StepDocument[] {
  if (document['action'] !== 'run') return [document];
  return parseCommand(String(document['command'])).calls.flatMap(({ effect, program }) => {
    // What Terraform applies is read as a declared version.
    if (effect.kind === 'cluster-upgrade' && effect.by === 'provider' && PROGRAMS.get(program) !== terraform)
      return [{ action: 'upgrade', component: 'cluster' }];
    return effect.kind === 'cluster-step' ? [effect.document] : [];
  });
}

export const upgradesControlPlane = (step: RunbookStep): boolean =>
  leavesOf([step])
    .flatMap(clusterSteps)
    .some(({ action, component }) => action === 'upgrade' && (component === 'control-plane' || component === 'cluster'));

export function commandedUpgrades(steps: readonly RunbookStep[], inventory: Inventory): CommandedUpgrades {
  const documents = leavesOf(steps).flatMap(clusterSteps);
  const upgrades = documents.filter(({ action }) => action === 'upgrade');
  const selected = documents.flatMap(({ action, nodes }) => {
    const { labels } = (nodes ?? {}) as Partial<NodeTarget>;
    return labels && ['drain', 'remove', 'replace'].includes(String(action)) ? selectNodes(inventory, { names: [], labels }) : [];
  });
  const named = disruptionsOf(steps, inventory).flatMap(({ kind, nodes }) => (kind === 'drain' ? nodes : []));
  return {
    controlPlane: steps.some(upgradesControlPlane),
    pools: upgrades.some(({ component }) => component !== 'control-plane'),
    drained: new Set([...named, ...selected.map(({ name }) => name)]),
    isManual: named.length > 0 || documents.some(({ action }) => ['drain', 'add', 'remove', 'replace'].includes(String(action))),
    version: upgrades.map(({ to }) => to).find((to) => typeof to === 'string' && /^v?1\.\d/.test(to)) as string | undefined,
  };
}
