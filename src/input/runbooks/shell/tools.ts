import type { FileSpan, RunbookContext, RunbookStep } from '../runbook.js';
import type { Session } from './state.js';
import { ansibleCommand } from '../ansible/command.js';
import { terraformCommand } from '../terraform/command.js';

/** Reads the call of a program that runs a runbook of another format. Undefined if the call is not understood. */
export type Tool = (
  words: readonly string[],
  at: FileSpan,
  context: RunbookContext,
  caller: { readonly openShell: Session['openShell']; readonly directory: string },
) => readonly RunbookStep[] | undefined;

export const TOOLS: Readonly<Record<string, Tool>> = {
  ansible: ansibleCommand,
  'ansible-playbook': ansibleCommand,
  terraform: terraformCommand,
  tofu: terraformCommand,
  terragrunt: terraformCommand,
};
