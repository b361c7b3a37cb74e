/** kubectl calls that change a setting which an add-on models. */
import type { AddonSetting } from '../../model/effects.js';
import type { Arguments } from '../../runbooks/commands/flags.js';
import { always, described, INERT, READ_ONLY, type Reading, SLOW_INERT, type Subcommand, UNKNOWN } from '../../runbooks/commands/program.js';
import { objectsOf } from '../../runbooks/commands/programs/kubectl/objects.js';

const DRAIN_POLICY =
  /value:(always-allow|allow-if-replica-is-stopped|block-for-eviction(?:-if-contains-last-replica)?|block-if-contains-last-replica)[,}]/;

/** Whether the budgets are enabled, or a maintenance window that reuses the volumes is open. */
function budgetsAfter(patch: string): string | undefined {
  const [, enabled] = /^\{spec:\{enablePDB:(true|false)\}\}$/.exec(patch) ?? [];
  if (enabled) return enabled === 'true' ? 'budgets' : 'no-budgets';
  // Any other field could restart the instances.
  if (!/^\{spec:\{nodeMaintenanceWindow:\{[^{}]*\}\}\}$/.test(patch)) return undefined;
  if (patch.includes('inProgress:false')) return 'no-window';
  return patch.includes('inProgress:true') && !patch.includes('reusePVC:false') ? 'window' : undefined;
}

const setting = (
  addon: AddonSetting['addon'],
  value: string | undefined,
  scope: Omit<AddonSetting, 'addon' | 'value'>,
): Reading | undefined => (value === undefined ? undefined : { ...INERT, addonSetting: { addon, value, ...scope } });

/** `patch` has neither quotes nor spaces. Undefined for a patch of anything else. */
export function patchedSetting(patch: string, { operands, value }: Arguments): Reading | undefined {
  const { kinds, named } = objectsOf(operands);
  const names = named.map(({ name }) => name);
  const namespace = value('namespace');
  if (/^(?:settings?|lhs)\b/.test(kinds.join()) && names.join() === 'node-drain-policy')
    return setting('longhorn', DRAIN_POLICY.exec(patch)?.[1], { namespace });
  return /^clusters?\b/.test(kinds.join()) ? setting('cloudnative-pg', budgetsAfter(patch), { namespace, names }) : undefined;
}

const maintenance = (begins: boolean): Subcommand => ({
  modelled: 'reusePVC A|all-namespaces',
  irrelevant: 'y|yes',
  read({ operands, has, value }) {
    const budgets = begins ? (has('reusePVC') ? 'window' : undefined) : 'no-window';
    return setting('cloudnative-pg', budgets, has('all-namespaces') ? {} : { namespace: value('namespace'), names: operands }) ?? UNKNOWN;
  },
});

/** The cnpg plugin. */
export const CNPG_COMMANDS: Readonly<Record<string, Subcommand>> = {
  'cnpg maintenance set': maintenance(true),
  'cnpg maintenance unset': maintenance(false),
  'cnpg promote': always(described('switches a PostgreSQL cluster over to another instance')),
  'cnpg status': always(READ_ONLY),
  'cnpg backup': always(SLOW_INERT),
};
