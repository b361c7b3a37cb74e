import { CommandError, quoted } from '../../model/command-error.js';
import type { ProjectOptions } from '../../model/options.js';
import type { Values } from '../command.js';

function parseVariable(text: string): [string, string] {
  const separator = text.indexOf('=');
  if (separator < 1) throw new CommandError(`--var takes NAME=VALUE, not ${quoted(text)}`);
  return [text.slice(0, separator), text.slice(separator + 1)];
}

export const runbookOptions = (values: Values): Pick<ProjectOptions, 'vars' | 'args'> => ({
  vars: values.var && Object.fromEntries(values.var.map(parseVariable)),
  args: values.args,
});
