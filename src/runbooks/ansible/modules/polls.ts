/** Gates that a retried command implies, beyond those that the shell interpreter finds. */
import { simpleCommands } from '../../../source/shell.js';
import { gatesOf, onlyWaits } from '../../groups.js';
import type { RunbookStep } from '../../runbook.js';
import { type Call, gateSteps, holdsFor } from './call.js';
import { asksOwnApiServer, LOCAL_KUBECONFIGS, ownApiServerGates } from './probes.js';
import { variablesOf } from './shell.js';

/** A server that polls its own API. After delegation, the answer says nothing about the host of the play. */
function pollsOwnApiServer(call: Call, text: string): boolean {
  const file = variablesOf(call).get('KUBECONFIG');
  const isOwnConfiguration = !file || LOCAL_KUBECONFIGS.some((folder) => file.startsWith(folder));
  return call.host === call.target.host && isOwnConfiguration && asksOwnApiServer(call, text);
}

/** The script succeeds only if its last command does, which checks all members. */
function endsWithEtcdCheck(text: string): boolean {
  const last = simpleCommands(text).at(-1)?.words.join(' ') ?? '';
  const lastLine = text.replaceAll('\\\n', ' ').trimEnd().split('\n').at(-1)!;
  const maySucceedOtherwise = lastLine.includes('||') || /\bexit(?! [1-9])/.test(text);
  return /\betcdctl\b(?=.* --cluster\b).* endpoint health\b/.test(last) && !maySucceedOtherwise;
}

/** `steps`: what the interpreter has made of the command. */
export function impliedGates(call: Call, text: string, steps: readonly RunbookStep[]): RunbookStep[] {
  if (!('until' in call.task.fields) || !steps.every(onlyWaits)) return [];
  if (holdsFor(call, 'until', { rc: 1, failed: true, stdout: '', stdout_lines: [] }) !== false) return [];
  if (call.node !== undefined && pollsOwnApiServer(call, text)) return ownApiServerGates(call, call.node);
  const isFound = steps.some(({ document }) => gatesOf(document).includes('etcd-healthy'));
  return !isFound && endsWithEtcdCheck(text) ? gateSteps(call, 'etcd-healthy') : [];
}
