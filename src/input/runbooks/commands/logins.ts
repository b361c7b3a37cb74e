/** Finds the commands after which a kubeconfig may lead to another cluster. */
import { registered } from '../../../model/registry.js';
import { formatCommand, type SimpleCommand } from '../../../source/shell.js';
import { kubectlOptions } from '../cluster/kubectl-get.js';
import { splitHost } from '../footprints/paths.js';
import { parseCommand } from './parse.js';
import { DEFAULT_KUBECONFIG } from './program.js';
import { traitsOf } from './programs.js';

/** A change of what kubeconfig files lead to. */
export interface Switch {
  readonly files: readonly string[];
  /** The context that it makes current, if the command names it. */
  readonly context?: string | undefined;
  /** It writes a file, which is only a kubeconfig if a command uses it as one. */
  readonly isPlainWrite?: boolean;
}

/** The help of `kubectl config` and of `oc login`. */
function switchOfKubectl(args: readonly string[]): Switch | undefined {
  const { operands, value } = kubectlOptions(args);
  const files = [value('kubeconfig') ?? DEFAULT_KUBECONFIG];
  const [subcommand, verb = '', first = '', second] = operands;
  if (subcommand === 'login') return { files };
  if (subcommand !== 'config') return undefined;
  if (verb === 'use' || verb === 'use-context') return { files, context: first };
  if (verb === 'set' && first === 'current-context') return { files, context: second };
  const setsServer = verb === 'set' ? /\.(?:server|cluster)$/.test(first) : args.some((word) => /^--(?:server|cluster)(?:=|$)/.test(word));
  return verb.startsWith('set') && setsServer ? { files } : undefined;
}

/** Any command that writes a kubeconfig may change its current context, as the logins of all providers do. */
export function switchOf(command: SimpleCommand): Switch | undefined {
  const [program = '', ...args] = command.words;
  const context = program === 'kubectx' ? args.find((arg) => !/^-./.test(arg)) : undefined;
  if (context !== undefined) return { files: [DEFAULT_KUBECONFIG], context };
  if (traitsOf(program).isKubectl && command.writes.length === 0) return switchOfKubectl(args);
  const footprints = parseCommand(formatCommand(command)).calls.flatMap(({ footprint }) => footprint ?? []);
  const written = footprints.flatMap(({ writes = [], keepsContent, isInContainer }) => (keepsContent || isInContainer ? [] : writes));
  const files = written.filter((path) => splitHost(path).host === undefined);
  return files.length > 0 ? { files, isPlainWrite: !footprints.some(({ calls }) => calls?.includes('login')) } : undefined;
}

/** Whether a command may change the account or project in which a later login looks up its cluster. */
export const selectsAccount = (command: SimpleCommand): boolean =>
  traitsOf(command.words[0] ?? '').managesCloud === true &&
  parseCommand(formatCommand(command)).calls.some(
    ({ footprint }) => footprint?.calls?.includes('login') || footprint?.changes?.some(({ part }) => part === 'client tools'),
  );

/** Whether a variable may do the same. */
export const isAccountVariable = (name: string): boolean =>
  registered('platformPrograms').some(({ accountVariables }) => accountVariables?.test(name));
