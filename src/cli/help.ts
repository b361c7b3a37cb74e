import { wrap } from '../report/text/wrap.js';
import type { Command, Option } from './command.js';
import { COMMANDS, COMMANDS_BY_USE } from './commands.js';
import { tableText } from '../report/text/table.js';

/** The help of the whole program. */
export function overview(): string {
  const width = Math.max(...COMMANDS.map(({ usage }) => usage.length));
  const rowOf = ({ usage, summary }: Command): [string, string] => [usage.padEnd(width), summary];
  const groups = Object.entries(COMMANDS_BY_USE).map(([use, commands]) => `${use}\n${table(commands.map(rowOf))}`);
  return `premortem: simulates a Kubernetes maintenance plan and reports what will break

usage: premortem [COMMAND] [OPTION ...] [PATH ...]

${groups.join('\n\n')}

The default command is lint. To begin, run premortem init in an empty folder.
Run premortem COMMAND --help for details, or premortem --version for the version.
`;
}

/** The help of a command with every option. */
export function helpOf(command: Command): string {
  return helpText(command, optionTable(command.options));
}

/** The help of a command with the options that most runs need. */
export function shortHelpOf(command: Command): string {
  const { name, options, usual } = command;
  if (!usual) return helpOf(command);
  const shown = options.filter((option) => usual.includes(option.name));
  return helpText(command, `${optionTable(shown)}\n\nRun premortem help ${name} for all ${options.length} options.`);
}

function optionTable(options: readonly Option[]): string {
  return table(options.map((option): [string, string] => [flags(option), describe(option)]));
}

function helpText(command: Command, options: string): string {
  const details = command.details ? `\n\n${command.details}` : '';
  return `${wrap(`premortem ${command.name}: ${command.summary}`, COLUMNS).join('\n')}

usage: premortem ${command.usage}${command.options.length > 1 ? ' [OPTION ...]' : ''}

options
${options}${details}
`;
}

function flags(option: Option): string {
  const short = option.short ? `-${option.short}, ` : '    ';
  return `${short}--${option.name}${option.value ? ` ${option.value}` : ''}`;
}

function describe(option: Option): string {
  const choices = option.choices ? `: ${option.choices.join(', ')}` : '';
  return `${option.help}${choices}${option.repeatable ? '; repeatable' : ''}`;
}

const COLUMNS = 110;

function table(rows: readonly [string, string][]): string {
  return tableText({ columns: [{}, { overflow: 'wrap' }], rows: rows.map((cells) => ({ cells })) }, { width: COLUMNS, indent: 2 }).join(
    '\n',
  );
}
