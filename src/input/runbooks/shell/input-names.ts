/** The names by which `--var` supplies unknown values. */
import { resolveHost } from '../hosts.js';
import type { FileSpan } from '../runbook.js';
import type { State } from './state.js';

/** The items of a list from `--var`. They may contain spaces if commas or lines separate them. */
export const listItems = (given: string): string[] =>
  given.split(given.includes('\n') ? '\n' : given.includes(',') ? ',' : /\s/).flatMap((item) => item.trim() || []);

const isNodeList = ({ session }: State, given: string): boolean =>
  given !== '' && listItems(given).every((item) => resolveHost(session.context.inventory, item));

/** A list of nodes from `--var` stands for the lines that a command would print, however it is separated. */
export function givenNodeList(state: State, text: string): string[] | undefined {
  const given = text.trim();
  return [...state.session.context.variables.values()].includes(given) && isNodeList(state, given) ? listItems(given) : undefined;
}

/** Undefined outside the files of a script. */
export const lineOf = ({ session }: State, at: FileSpan): number | undefined =>
  session.scripts.get(at.file)?.text.slice(0, at.start).split('\n').length;

const sourceOf = ({ session }: State, at: FileSpan | undefined): string =>
  (at && session.scripts.get(at.file)?.text.slice(at.start, at.end).split('; do ', 1)[0]) ?? '';

/**
 * The name of the unknown output that a variable now gets. A script may use one variable for its servers and later for its workers.
 * The later list is `NAME_LINE`, so that the nodes that are given for the first are not taken for both.
 */
export function inputName(state: State, name: string): string {
  const { at, caller, actions, origins, session } = state;
  const command = sourceOf(state, at) + sourceOf(state, caller);
  const first = origins.get(name);
  if (first?.command === command || command === '') return name;
  if (!first || first.actions === actions) {
    session.context.spend(at, origins.size / 50);
    state.origins = new Map(origins).set(name, { command, actions });
    return name;
  }
  const isSamePlace = first.command.startsWith(sourceOf(state, at));
  const later = `${name}_${lineOf(state, (isSamePlace && caller) || at)}`;
  const given = session.context.variables.get(name);
  return given === undefined || isNodeList(state, given) || session.context.variables.has(later) ? later : name;
}
