/** Marks the credentials of a task: the facts that it sets, and what `no_log` hides. */
import { isOrdinary } from '../../source/secrets/values.js';
import { simpleCommands } from '../../source/shell.js';
import { isKnownCommand } from '../commands/steps.js';
import { leavesOf } from '../groups.js';
import { markSecret, markVariable } from '../secrets.js';
import { keywordOf } from './iterations.js';
import { isYes, mappingOf, textOf } from './jinja/values.js';
import type { Call, Outcome } from './modules/call.js';

/** `no_log` does not say which argument is secret. Those of commands that premortem understands are known by their options. */
function hiddenArguments({ task }: Call, { steps }: Outcome): string[] {
  const written = JSON.stringify(task.args ?? '');
  return leavesOf(steps)
    .filter(({ document }) => document['action'] === 'run' && !isKnownCommand(document, true))
    .flatMap(({ document }) => simpleCommands(textOf(document['command'])))
    .flatMap(({ words, environment }) => [...words.slice(1), ...Object.values(environment)])
    .map((word) => word.replace(/^[\w.-]+=(?=[^=])/, ''))
    .filter((word) => !/^-|:\/\//.test(word) && !(isOrdinary(word) && written.includes(word)));
}

export function markCredentials(call: Call, outcome: Outcome): void {
  const { context } = call.run;
  const facts = outcome.facts ?? {};
  for (const [name, value] of Object.entries(facts)) markVariable(context, name, value, textOf(mappingOf(call.task.args)[name] ?? ''));
  if (!isYes(keywordOf(call, 'no_log'))) return;
  markSecret(context, hiddenArguments(call, outcome));
  if (call.task.module === 'set_fact') markSecret(context, facts);
}
