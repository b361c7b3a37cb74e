/** A runbook without a step that changes the cluster. */
import { changedPaths, onlyReads } from '../../model/footprint.js';
import { parseCommand } from './commands/parse.js';
import { footprintOf, looksDisruptive } from './commands/steps.js';
import type { Recorded } from './context.js';
import { hasTarget, onlyWaits } from './groups.js';
import type { Runbook } from './open.js';
import type { FileSpan, RunbookProblem, RunbookStep } from './runbook.js';
import { pick } from '../../model/values.js';

/** A wait, or harmless work such as `helm repo update`. */
export function changesNothing(step: RunbookStep): boolean {
  const { action, command } = step.document;
  if (action !== 'run') return onlyWaits(step);
  return parseCommand(String(command)).calls.every(
    ({ effect, tags, description }) => effect.kind === 'inert' && !tags?.length && !description,
  );
}

/** A backup, or work on the files or settings of a host, can be the whole purpose of a runbook. */
export function isOwnPurpose({ document }: RunbookStep): boolean {
  const footprint = document.action === 'run' ? footprintOf(String(document.command)) : {};
  return (
    footprint.calls?.includes('backup') === true || changedPaths(footprint).length > 0 || (hasTarget(document) && !onlyReads(footprint))
  );
}

/** The name of a task is no command. Its module and the arguments of that may be. */
const mayDisrupt = (line: string): boolean =>
  !/^[\s-]*(?:#|name:)/.test(line) &&
  line.split(/(?<=^[\s-]*[\w.]+):(?:\s|$)/).some((part) => looksDisruptive(part.replace(/^[\s-]+/, '').slice(0, 1000)));

/** `${NAME:-VALUE}` in shell, and `NAME | default(VALUE)` in Jinja. */
const WITH_DEFAULT = /(?<=\$\{)\w+(?=:?[-=])|\b\w+(?=\s*\|\s*d(?:efault)?\()/g;

function takesDefault(text: string, { args, variables }: Runbook): boolean {
  const isGiven = (name: string): boolean =>
    variables.has(name) || Number(name) <= args.length || args.some((argument) => argument.includes(`${name}=`));
  return !(text.match(WITH_DEFAULT) ?? []).every(isGiven);
}

/** A word that has a variable may have another value, as in `--dry-run=$MODE`. */
const withoutVariables = (text: string): string => text.replaceAll(/\S+/g, (word) => (word.includes('$') ? '' : word));

/** The texts in which a disruptive command means that the runbook could act. A default does not show that a command is harmless. */
export function unjudgedTexts(files: ReadonlyMap<string, string>, steps: readonly RunbookStep[], runbook: Runbook): string[] {
  const texts = [...files.values()];
  if (texts.some((text) => takesDefault(text, runbook))) return [...texts, ...texts.map(withoutVariables)];
  return runbook.reader.isProse ? [] : [...files].map(([file, text]) => textBesideSteps(file, text, steps));
}

/** The text of a file without the commands that became steps. Those were judged with the values of their variables. */
function textBesideSteps(file: string, text: string, steps: readonly RunbookStep[]): string {
  const characters = text.split('');
  for (const { at, document } of steps) if (document.action === 'run' && at.file === file) characters.fill(' ', at.start, at.end);
  return characters.join('');
}

/** Other arguments or variables may make it act, if its `texts` have a disruptive command or its options select tasks. */
function isUnderstood(texts: readonly string[], { reader, args, variables }: Runbook, { problems, guesses, commands }: Recorded): boolean {
  if (problems.some(({ severity, isDoubt, branch }) => severity !== 'info' || isDoubt || branch) || guesses.length > 0) return false;
  if (reader.isProse && commands.size === 0) return false;
  if (reader.format === 'ansible' && args.length + variables.size > 0 && texts.some((text) => /\btags:/.test(text))) return false;
  return !texts.some((text) => text.split('\n').some(mayDisrupt));
}

/** A note if that is all that the runbook does. Otherwise an error, which joins the question that the runbook has left open. */
export function idleProblem(at: FileSpan, texts: readonly string[], runbook: Runbook, recorded: Recorded): RunbookProblem {
  const question = recorded.problems.find(
    ({ severity, missingVariables, lacksInventory }) => severity !== 'info' && (lacksInventory ?? missingVariables?.length),
  );
  return {
    at,
    severity: isUnderstood(texts, runbook, recorded) ? 'info' : 'error',
    message: 'no step of this runbook changes this cluster',
    advice: 'check its arguments (for a playbook also -- --tags), its variables and the nodes that it selects',
    ...(question && pick(question, ['missingVariables', 'lacksInventory'])),
  };
}
