/** The commands of a plan's actions, as steps of the script. */
import { addressOf, type Command, NODE } from '../../platforms/command.js';
import type { Inventory } from '../../../model/inventory.js';
import type { WaveStep } from '../../../model/maintenance.js';
import type { ActionStep } from '../../../model/plan.js';
import type { Site } from '../../../model/site.js';
import { literalWords, withWords } from '../shell.js';
import { siteOf } from '../site.js';
import { commandsOfAction } from '../steps.js';

export const actionStep = (
  fields: Pick<ActionStep, 'action' | 'component' | 'to' | 'operation' | 'loadBalancer' | 'member'>,
): ActionStep => ({
  kind: 'action',
  id: fields.action,
  at: { file: '', pointer: '' },
  gates: [],
  ...fields,
});

export const wholeSite = (inventory: Inventory): Site => siteOf(inventory, { steps: [] });

export function stepOf(
  site: Site,
  node: string | undefined,
  { title, text, host, manual, appliance, timeout, declares }: Command,
): WaveStep {
  const detail = withWords(text, literalWords(site, node ?? ''));
  const ofMember = declares?.action === 'lb-member' && { declares };
  // The script cannot reach an appliance, so the operator runs its commands.
  if (!manual && !appliance)
    return { verb: timeout === undefined ? 'run' : 'retry', node, host: host === NODE ? node : host, detail, ...ofMember };
  const instruction = withWords(title, { node: node ?? '', address: addressOf(site, node ?? '') });
  return { verb: 'ask', node, detail: detail === '' ? instruction : `${instruction}: ${detail}`, declares };
}

export const actionSteps = (site: Site, node: string | undefined, fields: Parameters<typeof actionStep>[0]): WaveStep[] =>
  commandsOfAction(actionStep(fields), site, node ?? '').map((command) => stepOf(site, node, command));
