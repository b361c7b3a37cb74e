/** Marks the values that a runbook uses as credentials while it is read. Reports mask them. */
import { memoize, memoizeRecent } from '../../model/memoize.js';
import { findDirectSecrets, TEXT } from '../../source/secrets/find.js';
import { isDescriptive, isSecretVariable } from '../../source/secrets/names.js';
import { readsPassword } from '../../source/secrets/programs.js';
import { isInert } from '../../source/secrets/values.js';
import { formatCommand, replaceUnknown, type SimpleCommand } from '../../source/shell.js';
import type { RepositoryFiles, RunbookContext } from './runbook.js';

type Context = Pick<RunbookContext, 'secrets'>;

/** The credentials of the playbooks that were read from a repository. A ChangePlan that calls one has no runbook to keep them. */
export const playbookSecrets = memoize((_: RepositoryFiles) => new Set<string>());

const MAX_DEPTH = 4;

/** Marks the known parts of a text, or the entries of a list or mapping. */
export function markSecret(context: Context, value: unknown, depth = 0): void {
  if (typeof value === 'string' || typeof value === 'number') {
    const lines = replaceUnknown(`${value}`, () => '\n').split('\n');
    for (const line of lines) if (!isInert(line)) context.secrets.add(line.trim());
  } else if (depth < MAX_DEPTH && (value instanceof Map || Array.isArray(value) || value?.constructor === Object)) {
    for (const [key, inner] of value instanceof Map ? value : Object.entries(value))
      if (!isDescriptive(key)) markSecret(context, inner, depth + 1);
  }
}

const VARIABLE = /(?:\$\{?|\{\{[\s(]*)(\w+)/g;
/** These use a credential to fetch something else. */
const CLIENT = /\b(?:kubectl|oc|helm|ssh|curl|wget|etcdctl|lookup|query)\b/;

/**
 * Marks the value of a variable that is named like a credential or is computed from one. If it merely contains the credential, as a
 * command line does, the rest stays readable.
 */
export function markVariable(context: Context, name: string, value: unknown, expression = ''): void {
  const isDerived = (): boolean =>
    typeof value === 'string' &&
    !/\s/.test(value) &&
    [...expression.matchAll(VARIABLE)].some(([, source]) => isSecretVariable(source!)) &&
    !CLIENT.test(expression) &&
    ![...context.secrets].some((secret) => value.includes(secret));
  if (isSecretVariable(name) || (context.secrets.size > 0 && isDerived())) markSecret(context, value);
}

/** Each host of a play runs the same commands. */
const secretsInCommand = memoizeRecent(
  (text): string[] => findDirectSecrets(text, TEXT).spans.map(({ start, end }) => text.slice(start, end)),
  1000,
);

/** Marks what an expanded command passes as a credential, however the value reached it. */
export function markCommand(context: Context, command: SimpleCommand): void {
  if (command.input === undefined && !command.words.some((word) => word.startsWith('-'))) return;
  const text = formatCommand(command);
  for (const secret of secretsInCommand(text)) markSecret(context, secret);
  if (command.input !== undefined && readsPassword(text)) markSecret(context, command.input.split('\n', 1)[0]!.replace(/^\w+:/, ''));
}
