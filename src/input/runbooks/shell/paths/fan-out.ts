/** xargs and the programs that run a command on many hosts. */
import { assign, type Each, FAILURE, type Part, SUCCESS } from '../../../../model/procedure.js';
import { hasUnknown, unknownNames } from '../../../../source/shell.js';
import { placeAt } from '../../problems.js';
import type { State, Status } from '../state.js';
import { inList } from './joins.js';
import { itemsIn } from './loops.js';
import { emit, partsOf, setStatus, withRecording } from './recording.js';

/** The variable that says whether a command has exited with the status after which xargs starts no other. */
export const ENDS_FAN_OUT = '!';

function atOnceOf(limit: string | undefined, count: number): Each['atOnce'] {
  if (limit === '1') return 'one';
  return hasUnknown(limit ?? '') || (Number(limit) > 1 && Number(limit) < count) ? 'some' : 'all';
}

/** `run` reads the command for one item. */
export function followFanOut(state: State, items: readonly unknown[], limit: string | undefined, run: (index: number) => Status): Status {
  const at = placeAt(state.at);
  const outer = state.recording!.items;
  const fresh = items.length === 1 ? unknownNames(items.flat().join(' ')).filter((name) => /^(?:item|output)$/.test(name)) : [];
  const atOnce = atOnceOf(limit, fresh.length > 0 ? Infinity : items.length);
  inList(state, (label) => {
    const end: Part = { kind: 'branch', on: ENDS_FAN_OUT, arms: [{ value: FAILURE, parts: [{ kind: 'jump', label }] }, { parts: [] }] };
    const read = (index: number): Part[] => withRecording(state, { items: [...outer, ...fresh] }, () => partsOf(state, () => run(index)));
    const bodies = items.map((_, index) => [assign(ENDS_FAN_OUT, SUCCESS), ...read(index), ...(atOnce === 'one' ? [end] : [])]);
    const nodes = itemsIn(bodies.flat(), (name) => fresh.includes(name));
    if (nodes.length > 0) emit(state, { kind: 'each', nodes, atOnce, body: bodies.flat(), at });
    else if (atOnce === 'all' && items.length > 1)
      emit(state, ...bodies.map((body): Part => ({ kind: 'job', body, at })), { kind: 'join' });
    else emit(state, { kind: 'each', nodes, members: [''], atOnce: atOnce === 'some' ? 'some' : 'one', body: bodies.flat(), at });
    if (items.length > 1 || nodes.length > 0) emit(state, setStatus(undefined));
  });
  return undefined;
}
