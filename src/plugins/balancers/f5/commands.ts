/** Reads the tmsh commands of a maintenance window. `tmsh.ts` prints them, and cites the sources. */
import { type BalancerCommands, balancerReading } from '../../../input/runbooks/commands/balancers/reading.js';
import { parseArguments } from '../../../input/runbooks/commands/flags.js';
import { READ_ONLY, type Reading, UNKNOWN } from '../../../input/runbooks/commands/program.js';
import { baseName } from '../../../source/paths.js';
import type { SimpleCommand } from '../../../source/shell.js';
import { requestsOf } from './statements.js';

/** An account whose login shell is tmsh sends its statements without the name of the program. */
const VERB = /^(?:show|list|modify|delete|save|run)$/;
const MODULE = /^\/?(?:ltm|sys|cm)(?:\/|$)/;
const ONLY_READS = /^(?:show|list|quit)(?: |$)/;
const UNREAD: Reading = { ...UNKNOWN, staysOnHost: false };

function scriptOf({ words, input }: SimpleCommand): string | undefined {
  const [program = '', first = ''] = words;
  if (VERB.test(program) && MODULE.test(first)) return words.join(' ');
  if (baseName(program) !== 'tmsh') return undefined;
  const { operands, unknown, all } = parseArguments(words.slice(1), 'q a c=', true);
  const scripts = [...all('c'), ...(operands.length > 0 ? [operands.join(' ')] : [])];
  return unknown.length > 0 || scripts.length > 1 ? undefined : (scripts[0] ?? input);
}

/** Separates all words and braces by one space, and writes `/ltm/pool` as `ltm pool`. */
const normalized = (statement: string): string =>
  (statement.replaceAll('"', '').match(/[{}]|[^\s{}]+/g) ?? []).join(' ').replace(/^(\w+) \/?(ltm|sys|cm)[ /]/, '$1 $2 ');

export const commands: BalancerCommands = (command) => {
  const statements = scriptOf(command)?.split(/[;\n]/).map(normalized).filter(Boolean) ?? [];
  if (statements.length === 0) return undefined;
  // Another folder changes the meaning of the names in a later statement.
  if (statements.every((statement) => ONLY_READS.test(statement) || statement.startsWith('cd '))) return READ_ONLY;
  const requests = statements.filter((statement) => !ONLY_READS.test(statement) && statement !== 'cd /Common').map(requestsOf);
  return requests.every((own) => own !== undefined) ? balancerReading({ vendor: 'f5-bigip', requests: requests.flat() }) : UNREAD;
};
