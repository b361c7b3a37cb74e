/** Other ways in which scripts name a known program. */
import { baseName } from '../../source/paths.js';
import { hasUnknown, type SimpleCommand } from '../../source/shell.js';
import { isKnownProgram, isTool, programOf } from '../commands/programs.js';
import { report, type State } from './state.js';

/** The words with the usual name of their program. Undefined if they have it already. */
export function withUsualName(state: State, { words }: SimpleCommand): string[] | undefined {
  const [name = '', ...args] = words;
  if (hasUnknown(name) && name.includes('/') && isTool(baseName(name))) return [baseName(name), ...args];
  if (name.endsWith('.exe') && isKnownProgram(programOf({ words }))) return [programOf({ words }), ...args];
  if (name === 'mosh') return ['ssh', ...args];
  // A prompt that was copied with the command.
  if (name === '$' && state.session.scripts.size > 0) return args;
  const isAlias = /^(?:k|kc|kb|kube)$/.test(name) || /^\uFDD0(?:K|KC|KUBE\w*)\uFDD1$/i.test(name);
  if (!isAlias || !/^(?:get|drain|cordon|uncordon|wait|label|taint|delete|scale|rollout)$/.test(args[0] ?? '')) return undefined;
  report(state, 'info', `${name} is assumed to stand for kubectl`, 'otherwise describe the line in a premortem: comment');
  return ['kubectl', ...args];
}
