import { existsSync, lstatSync, readlinkSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import type { RuleProblem } from '../engine/judge/rule/rule.js';
import { escape } from '../model/escape.js';
import type { Report } from '../model/report.js';
import { unlessThrows } from '../model/values.js';
import type { DisplayOptions } from '../report/reporter.js';
import { FORMATS } from '../report/reporters.js';
import { quoted } from '../model/command-error.js';
import { type Definition, type Target, type Values } from './command.js';
import { CommandError } from '../model/command-error.js';
import { canonicalPath } from '../project/discovery/files.js';
import { detectCapabilities } from './terminal/capabilities.js';
import { attemptWrite, type FileWrite, writeFiles } from '../project/system/writing/write-files.js';
import { print, printToStderr, terminal } from './terminal/streams.js';

/** A text for a file, or else for standard output. It comes in parts when it may not fit in one string. */
export interface Output {
  readonly text: string | readonly string[];
  readonly file: string | undefined;
}

/** Writes to standard output, or replaces a file. Throws a CommandError if it cannot, and the file is then as it was. */
export function writeOutput(text: Output['text'], file: string | undefined): void {
  writeOutputs([{ text, file }]);
}

/** Writes the files of the outputs together with the other writes, all or none, and then prints the remaining outputs. */
export function writeOutputs(outputs: readonly Output[], others: readonly FileWrite[] = []): void {
  const routed = outputs.map(({ text, file = '-' }) => ({ text, file, descriptor: file === '-' ? 1 : openDescriptorOf(file) }));
  const files = routed.filter(({ descriptor }) => descriptor === undefined);
  writeFiles([...others, ...files.map(({ file, text }): FileWrite => ({ file, content: text, action: 'replace' }))]);
  for (const { text, file, descriptor } of routed) {
    if (descriptor === undefined) continue;
    for (const part of [text].flat()) attemptWrite(file, () => writeToDescriptor(descriptor, part));
  }
}

function writeToDescriptor(descriptor: number, text: string): void {
  if (descriptor === 1) print(text);
  else if (descriptor === 2) printToStderr(text);
  else writeFileSync(descriptor, text);
}

/** Linux follows at most so many symbolic links in a path: path_resolution(7). */
const MAX_LINKS = 40;

/**
 * The file descriptor that a path such as `/dev/stdout`, `/dev/fd/3` or a link to one stands for. The file behind it may be a log that
 * is being appended to, so it must be neither replaced nor opened again.
 */
function openDescriptorOf(file: string): number | undefined {
  let path = resolve(file);
  for (let links = 0; links < MAX_LINKS; links++) {
    const folder = canonicalPath(dirname(path));
    if (/^\d+$/.test(basename(path)) && folder === canonicalPath('/dev/fd')) return Number(basename(path));
    if (!unlessThrows(() => lstatSync(path))?.isSymbolicLink()) break;
    path = resolve(folder, readlinkSync(path));
  }
  return undefined;
}

/** Throws a CommandError if the output file is one of the inputs. */
export function refuseOverwriting(file: string | undefined, inputs: readonly string[]): void {
  if (file === undefined || file === '-') return;
  const target = canonicalPath(file);
  const input = inputs.find((one) => canonicalPath(one) === target);
  if (input !== undefined)
    throw new CommandError(`-o ${quoted(file)} would overwrite ${quoted(input)}, which is an input`, 'name another file');
}

/** Prints a note about the run to standard error. */
export function note(text: string): void {
  printToStderr(`premortem: ${escape(text)}\n`);
}

/** The values of kubectl's `--output` (https://kubernetes.io/docs/reference/kubectl/#formatting-output), also as in `-o=yaml`. */
const KUBECTL_FORMAT = /^=?(?:json|yaml|name|wide|(?:custom-columns|jsonpath)(?:-file)?=.*)$/;

const FORMAT_BY_EXTENSION: ReadonlyMap<string, string> = new Map(
  Object.entries({ '.html': 'html', '.htm': 'html', '.md': 'markdown', '.json': 'json', '.sarif': 'sarif', '.xml': 'junit' }),
);

/** Runs a command, and prints a note if it wrote a file whose name suggests a format that was not selected. */
export async function withFormatNote(
  command: Definition,
  { output, format, shard, emit }: Values & { emit?: string },
  run: () => Promise<number>,
): Promise<number> {
  const choices = command.options.find(({ name }) => name === 'format')?.choices ?? [];
  if (output === undefined || format !== undefined) return run();
  const suggested = FORMAT_BY_EXTENSION.get(extname(output).toLowerCase());
  const isText = choices.includes('pretty') && shard === undefined && emit === undefined;
  const isMisnamed = isText && suggested !== undefined && choices.includes(suggested);
  // In kubectl, `-o` selects the format.
  if (!isMisnamed && !KUBECTL_FORMAT.test(output) && ![...FORMATS, ...choices].includes(output)) return run();
  const modified = (): bigint | undefined => (existsSync(output) ? statSync(output, { bigint: true }).mtimeNs : undefined);
  const before = modified();
  const status = await run();
  const advice = choices.includes(output)
    ? `for that format, use -f ${output}`
    : choices.length > 0
      ? `-f selects the format (${choices.join(', ')})`
      : `${command.name} has no choice of formats`;
  if (modified() === before) return status;
  if (isMisnamed) note(`wrote ${quoted(output)} as plain text (the format pretty); for ${suggested}, add -f ${suggested}`);
  else note(`wrote the file ${quoted(output)}, because -o names a file; ${advice}`);
  return status;
}

/** Explains an exit status of 1 that no error accounts for, on standard error and as a GitHub annotation. */
export function printFailureReason(
  why: string | undefined,
  { summary }: Report,
  targets: readonly Target[],
  { quiet }: Pick<Values, 'quiet'>,
): void {
  if (why === undefined || summary.error > 0) return;
  const annotated = targets.find(({ format, output }) => format === 'github' && (output === undefined || output === '-'));
  if (annotated) print(`::error title=premortem::exit status 1: ${escape(why)}\n`);
  else if (!quiet) note(`exit status 1: ${why}`);
}

/** Prints the rules that do not load, with their positions, and returns the exit status. */
export function printRuleProblems(problems: readonly RuleProblem[]): 0 | 2 {
  for (const { rule, message, location } of problems)
    note(`${location.file}:${location.line}:${location.column}: ${message} (rule ${rule} is not applied)`);
  return problems.length > 0 ? 2 : 0;
}

/** The display options for a command's output, from its flags and destination. */
export function outputCapabilities({ color, output, verbose }: Pick<Values, 'color' | 'output' | 'verbose'>): DisplayOptions {
  const shown = output === undefined ? terminal('stdout') : undefined;
  const capabilities = detectCapabilities({ color, terminal: shown !== undefined, columns: shown?.columns, env: process.env });
  return { ...capabilities, ...(verbose && { verbose }) };
}

/** Says what became of the files of a diff that was printed. */
export const noteWrites = (files: readonly string[], isWritten: boolean | undefined): void =>
  note(isWritten ? `wrote ${files.join(', ')}` : 'nothing was written: add --write to apply the diff');
