/** The commands that a plan gives itself. */
import type { ActionStep, WrittenCommand } from '../../model/plan.js';
import type { Site } from '../../model/site.js';
import { workOf } from '../../model/stand-ins.js';
import { manualStep, type Command, NODE } from '../platforms/command.js';
import { awaitedReboot, hasSsh } from './hosts.js';

const PLACEHOLDER = /\$NODE\b|\$\{NODE\}|\{\{\s*node\s*\}\}/g;

export const usesNode = (text: string): boolean => /\$\{?NODE\b|\{\{\s*node\s*\}\}/.test(text);

/** Replaces the placeholder for the step's node. Inside the quotes of a local command a variable would change the meaning, so the name is written out. */
export function userCommand(text: string, node: string, isRemote = false): string {
  if (!/^[\w.-]+$/.test(node)) return text;
  if (isRemote) return text.replace(PLACEHOLDER, NODE);
  const bare = text.replace(/"(\$NODE|\$\{NODE\})"/g, '$1');
  return /["'\\]/.test(bare) ? text.replace(PLACEHOLDER, node) : bare.replace(PLACEHOLDER, NODE);
}

/** A step as its own command. */
export function asWritten(step: ActionStep, site: Site, node: string, { text, isLocal, isDeclared, reboot }: WrittenCommand): Command[] {
  const work = workOf(text);
  if (work !== undefined) return [manualStep(step, `${node === '' ? 'Now' : `On ${NODE},`} ${work}`)];
  const isRemote = !isLocal && node !== '' && step.action !== 'wait';
  const replaced = userCommand(text.trim(), node, isRemote);
  // An expansion such as `${NODE%%.*}` needs the variable.
  const own = node !== '' && usesNode(replaced) ? `NODE=${NODE}; ${replaced}` : replaced;
  const title = `Run ${step.id}${isRemote ? ` on ${NODE}` : ''}`;
  if (isRemote && !hasSsh(site)) return [manualStep(step, title, own)];
  const stopsHost = step.action === 'reboot' || step.action === 'shutdown';
  const command: Command = {
    title,
    text: own,
    ...(reboot !== undefined && { isTyped: true }),
    ...(isRemote && { host: NODE }),
    ...(stopsHost && { disconnects: 'other' }),
    ...(step.action === 'run' && isDeclared && { declares: step }),
  };
  return step.action === 'reboot' && node !== '' ? awaitedReboot(step, site, node, command, reboot === 'possible') : [command];
}
