import { child, childAt, children, type Cursor, integer, texts } from '../../model/cursor.js';

/** A command that begins with an unconditional sleep, directly or in a shell. */
const SLEEP = /^(?:\S*sh -\w*c\s+)?(?:\S*\/)?sleep (\d+(?:\.\d+)?)([smh]?) *(?:$|[;\n]|&&)/;
const UNIT_SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600 };

/** The longest sleep in the preStop hooks of a pod's containers, in seconds; 0 if none is known. */
export const preStopSecondsOf = (spec: Cursor): number => Math.max(0, ...children(spec, 'containers').map(preStopSleepOf));

export function preStopSleepOf(container: Cursor): number {
  const hook = childAt(container, 'lifecycle.preStop');
  if (!hook) return 0;
  const sleep = child(hook, 'sleep');
  return sleep ? (integer(sleep, 'seconds') ?? 0) : sleepSeconds(texts(child(hook, 'exec'), 'command'));
}

/** How long a command is certain to sleep, in seconds. */
export function sleepSeconds(command: readonly unknown[]): number {
  const match = SLEEP.exec(command.join(' '));
  return match ? Number(match[1]) * UNIT_SECONDS[match[2]!]! : 0;
}
