/** The commands on one node from which the platforms build theirs. */
import type { ActionStep } from '../../model/plan.js';
import { type Command, NODE, timeoutFlag, timeoutOf } from '../platforms/command.js';
import { shellWord } from '../../model/shell-words.js';

export const capitalized = (verb: string): string => verb[0]!.toUpperCase() + verb.slice(1);

/** `run` is the command for a verb. A stop holds until the component or its host starts again. */
export function operate(verb: string, name: string, run: (verb: string) => Pick<Command, 'text' | 'host'>): Command {
  const command = { title: `${capitalized(verb)} ${name} on ${NODE}`, ...run(verb) };
  const stopped = `stopped ${name} `;
  return verb === 'stop' ? { ...command, undo: operate('start', name, run), holds: stopped } : { ...command, releases: stopped };
}

export const systemctl = (verb: string, unit: string): Command =>
  operate(verb, unit, (own) => ({ text: `systemctl ${own} ${shellWord(unit)}`, host: NODE }));

export const nodeReady = (step: ActionStep, condition = 'Ready'): Command => ({
  title: `Wait until ${NODE} is ${condition === 'Ready' ? 'Ready' : 'NotReady'}`,
  text: `kubectl wait --for=condition=${condition} node/${NODE} --timeout=10s`,
  timeout: timeoutOf(step),
});

/** Unlike `nodeReady`, it fails at once if the API is unavailable. */
export const nodeReadyInOneCall = (step: ActionStep): Command => ({
  title: `Wait until ${NODE} is Ready`,
  text: `kubectl wait --for=condition=Ready node/${NODE} ${timeoutFlag(step)}`,
});

export const onNode = (title: string, text: string): Command => ({ title: `${title} on ${NODE}`, text, host: NODE });

export const NODE_BOOT_ID = `kubectl get node ${NODE} --request-timeout=10s -o jsonpath='{.status.nodeInfo.bootID}'`;
