/** The text of a command, also where it depends on an unknown `{% if %}`. */
import { hasUnknown, showUnknown } from '../../../../source/shell.js';
import { looksDisruptive } from '../../commands/steps.js';
import { listOf, type Mapping, textOf } from '../jinja/values.js';
import { report } from '../state.js';
import { argumentsOf } from '../task.js';
import { adviceFor, type Call } from './call.js';
import { commandLine, upgradesPackages } from './shell.js';

const MAX_CONDITIONS = 8;
const WAITS = /\b(?:wait|sleep|until|while|status|health)\b/;

const lineOf = ({ argv, command, cmd = command, _raw }: Mapping): string =>
  argv === undefined ? textOf(cmd ?? _raw).trim() : commandLine(listOf(argv));

const isRisky = (text: string): boolean => looksDisruptive(showUnknown(text)) || upgradesPackages(text);

/** The longest disruptive text counts, with a warning. If there is none, the longest that does not wait does. */
export function commandTextOf(call: Call): string {
  const { task, scope, environment, run, at } = call;
  const line = lineOf(call.args());
  if (!hasUnknown(line) || !/\bif\b/.test(textOf(task.args))) return line;
  const conditions = new Set<string>();
  const textIf = (holds: (index: number) => boolean): string => {
    let index = 0;
    const decide = (condition: unknown): boolean => {
      conditions.add(textOf(condition));
      return holds(index++);
    };
    return lineOf(argumentsOf(task, scope, { ...environment, decide }));
  };
  const extremes = [textIf(() => true), textIf(() => false)];
  if (conditions.size === 0 || textOf(task.args).split(/\b(?:el)?if\b/).length > MAX_CONDITIONS) return line;
  const singles = Array.from({ length: MAX_CONDITIONS }, (_, only) => textIf((index) => index === only));
  const texts = [...new Set([...extremes, ...singles])].sort((a, b) => a.length - b.length);
  const risky = texts.findLast(isRisky);
  if (risky === undefined) return texts.findLast((text) => !WAITS.test(text)) ?? texts[0]!;
  report(
    run,
    'warning',
    at,
    'this command depends on an unknown condition, and its disruptive form is simulated',
    adviceFor([...conditions]),
  );
  return risky;
}
