import { installerOf } from './detect.js';
import type { Inventory } from '../model/inventory.js';
import type { ActionStep } from '../model/plan.js';

/** The installer of a cluster as its inventory states it, or else as the upgrades of a plan show it: by their command or their version. */
export function installerIn(inventory: Inventory, executions: readonly { readonly step: ActionStep }[]): string | undefined {
  const shownBy = ({ installer, to = '', component = '' }: ActionStep): string | undefined =>
    installer ?? /\+(k3s|rke2)/.exec(to)?.[1] ?? /^(?:k3s|rke2)/.exec(component)?.[0];
  return installerOf(inventory) ?? executions.flatMap(({ step }) => (step.action === 'upgrade' ? (shownBy(step) ?? []) : []))[0];
}
