import type { Call, CommandEffects } from '../../model/effects.js';
import type { WrittenCommand } from '../../model/plan.js';
import { significantCalls } from './parse.js';
import { traitsOf } from './programs.js';

const isPlainTalosReboot = ({ effect }: Call): boolean =>
  effect.kind === 'talos' && effect.words[0] === 'reboot' && !('drain' in effect.flags) && !('mode' in effect.flags);

/** etcdctl and curl also reach other hosts, but depend on the files and ports of their own. */
const actsFromAnywhere = ({ program, host }: Call): boolean =>
  host !== undefined || (program !== 'curl' && traitsOf(program).actsRemotely === true);

/** The command of a step, unless its steps say all that it does. `isReplaced`: it was rewritten as the step of its last call. */
export function writtenCommand(text: string, effects: CommandEffects, isReplaced: boolean): WrittenCommand | undefined {
  const calls = significantCalls(effects.calls);
  if (calls.length === 1 && (isReplaced || isPlainTalosReboot(calls[0]!))) return undefined;
  return { text, isLocal: effects.calls.some(actsFromAnywhere) };
}
