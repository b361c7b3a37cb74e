/** The simulation reads the settings that govern a stopped node once, at the start of the plan. */
import { hasTrait } from '../../../../model/actions.js';
import { milliseconds } from '../../../../model/duration.js';
import { declaresStop } from '../../../../model/effects.js';
import { findNode, type Inventory } from '../../../../model/inventory.js';
import { LIFECYCLE_FLAGS } from '../../nodes/eviction-policy.js';
import { type Account, gapAt } from './gap.js';

const flagOf = ({ controlPlane }: Inventory, name: string): string | undefined => controlPlane?.controllerManager?.flags?.[name];

const shutsDownGracefully = (inventory: Inventory, host: string): boolean =>
  (milliseconds(findNode(inventory, host)?.kubelet?.shutdownGracePeriod ?? '') ?? 0) > 0;

/** A graceful shutdown that the plan enables is left out, because the prediction without it is the worse one. */
function changedSetting(before: Inventory, now: Inventory, hosts: readonly string[]): string | undefined {
  const flag = LIFECYCLE_FLAGS.find((name) => flagOf(before, name) !== flagOf(now, name));
  if (flag !== undefined) return `--${flag}`;
  return hosts.some((host) => shutsDownGracefully(before, host) && !shutsDownGracefully(now, host)) ? 'shutdownGracePeriod' : undefined;
}

export const nodeSettingGaps: Account = ({ before, inventory }, step, { hosts }) => {
  const silencesNode = hasTrait(step.action, 'stopsHost') || declaresStop(step) || step.component === 'kubelet';
  if (!silencesNode || inventory() === before) return [];
  const setting = changedSetting(before, inventory(), step.component === undefined ? hosts : []);
  if (setting === undefined) return [];
  const predicate = `is simulated with the initial ${setting}, although an earlier step changes that setting`;
  return [gapAt(step, 'action', 'changed-node-setting', predicate, 'change the setting in a separate plan, and take a new snapshot')];
};
