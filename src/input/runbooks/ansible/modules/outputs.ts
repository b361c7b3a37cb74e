/** Distinguishes the known output and exit status of a command from assumed ones. */
import { isControlPlane } from '../../../../model/inventory.js';
import { simpleCommands, unknownValue } from '../../../../source/shell.js';
import type { ShellResult } from '../../shell/shell.js';
import type { Call } from './call.js';
import { memberOf } from './probes.js';

const asksForUnitState = (text: string): boolean =>
  text.includes('is-active') && simpleCommands(text).every(({ words }) => /^(?:sudo )?systemctl .*is-active /.test(words.join(' ')));

/** Playbooks tell the roles of nodes apart in this way. */
const searchesNodes = (text: string): boolean => /^\S*kubectl get nodes? [^;&]*\| *grep [^|;&]*$/.test(text);

/** A worker may have no kubeconfig. */
function asksForNode(call: Call, text: string): boolean {
  const node = memberOf(call);
  return /^\S*kubectl get nodes? [\w.-]+$/.test(text) && (call.node === undefined || (node !== undefined && isControlPlane(node)));
}

/** The interpreter follows one branch of a test of files or of another program, although the output may come from the other. */
const mayGuess = (text: string): boolean =>
  /\b(?:if|case)\s|&&|\|\|/.test(text) &&
  /\b(?:echo|printf)\b/.test(text) &&
  (!/kubectl|is-active/.test(text) || /(?:\[|test) (?:! )?-[defsx] /.test(text));

/** An exit status counts only if it follows from the cluster data. Any other command may fail for reasons of its own. */
export function reliableOutput(call: Call, text: string, { stdout, status }: ShellResult, isPolled: boolean): Omit<ShellResult, 'steps'> {
  const isKnown = asksForUnitState(text) || (!isPolled && (searchesNodes(text) || asksForNode(call, text)));
  return { stdout: mayGuess(text) ? unknownValue('output') : stdout, status: isKnown ? status : undefined };
}
