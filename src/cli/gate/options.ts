import { MAX_DURATION, milliseconds } from '../../model/duration.js';
import { SETTLE_TIME } from '../../model/gate-command.js';
import { quoted } from '../../model/command-error.js';
import type { KubectlTarget } from '../collect/kubectl.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { checkSelector } from '../node-name.js';
import type { Timing } from './poll.js';

export interface GateValues extends Values, KubectlTarget {
  readonly since?: string;
  readonly current?: string;
  readonly wait?: string;
  readonly settle?: string;
  readonly interval?: string;
  readonly check?: readonly string[];
  readonly alerts?: readonly string[];
  readonly accept?: readonly string[];
  readonly strict?: boolean;
  readonly watch?: boolean;
  readonly selector?: string;
}

/** The project's own choices: the pause between polls, and how long a fault may last in a watch. */
const INTERVAL = 10_000;
const WATCH_WAIT = 900_000;

/** Throws a CommandError for options that contradict each other or leave nothing to check. */
export function checkUsage(node: string | undefined, values: GateValues): void {
  const { watch, selector, since, current, run, check, alerts } = values;
  const other = Object.entries({ NODE: node, '--run': run, '--current': current }).find(([, value]) => value !== undefined)?.[0];
  if (watch && other)
    throw new CommandError(`--watch follows a rollout on the live cluster, so it takes no ${other}`, 'select nodes with --selector');
  if (selector !== undefined && !watch) throw new CommandError('--selector needs --watch');
  checkSelector(selector);
  if ([node, run, since, check, alerts, watch].every((value) => value === undefined))
    throw new CommandError('gate has nothing to check', 'give a NODE, --run, --since or --watch');
}

export function timingOf(values: GateValues): Timing {
  const duration = (name: keyof Timing, otherwise: number): number => {
    const text = values[name];
    const ms = text === undefined ? otherwise : milliseconds(text);
    if (ms === undefined || ms > MAX_DURATION)
      throw new CommandError(`--${name} takes a duration such as 30s or 15m, not ${quoted(text!)}`);
    return ms;
  };
  const interval = duration('interval', INTERVAL);
  if (interval === 0) throw new CommandError('--interval must be longer than 0s');
  const settle = duration('settle', values.since === undefined && !values.watch ? 0 : SETTLE_TIME);
  return { wait: duration('wait', values.watch ? WATCH_WAIT : 0), settle, interval };
}
