import type { Call, CommandEffects } from '../../model/effects.js';
import type { WrittenCommand } from '../../model/plan.js';
import { significantCalls } from './parse.js';
import { traitsOf } from './programs.js';

const isPlainReboot = ({ effect }: Call): boolean => effect.kind === 'node-api' && effect.isPlainReboot;

/** etcdctl and curl also reach other hosts, but depend on the files and ports of their own. */
const actsFromAnywhere = ({ program, host }: Call): boolean =>
  host !== undefined || (program !== 'curl' && traitsOf(program).actsRemotely === true);

/** The command of a step, unless its steps say all that it does. `isReplaced`: it was rewritten as the step of its last call. */
export function writtenCommand(text: string, effects: CommandEffects, isReplaced: boolean): WrittenCommand | undefined {
  const calls = significantCalls(effects.calls);
  if (calls.length === 1 && (isReplaced || isPlainReboot(calls[0]!))) return undefined;
  return { text, isLocal: effects.calls.some(actsFromAnywhere) };
}
