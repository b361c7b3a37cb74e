/** The commands of gates, as far as the command line, the readers of runbooks and the simulation all need to know them. */
import { milliseconds } from './duration.js';

/** The default of `--settle`. It is longer than the 50 s for which a stopped node stays Ready (`nodeMonitorGracePeriodFor`). */
export const SETTLE_TIME = 60_000;

/** The settle time of a call that waits for the live cluster to recover. Undefined for any other call. */
export function settleTimeOf(words: readonly string[]): number | undefined {
  const start = words.findIndex((word, index) => /(?:^|\/)premortem$/.test(word) && words[index + 1] === 'gate');
  const args = start < 0 ? [] : words.slice(start + 2).flatMap((word) => /^(--[\w-]+)=(.*)/s.exec(word)?.slice(1) ?? word);
  if (!args.includes('--since') || args.includes('--current')) return undefined;
  return args.includes('--settle') ? (milliseconds(args[args.indexOf('--settle') + 1] ?? '') ?? 0) : SETTLE_TIME;
}

/** The commands that stand for a polling loop which ends before what it watches is healthy, by the state in which it ends. */
export const EARLY_POLLS = {
  silent: 'polling loop that ends without an answer',
  failing: 'polling loop that ends on a failure',
  notReady: 'polling loop that ends on a node that is not ready',
} as const;

export const isEarlyPoll = (command: string): boolean => Object.values<string>(EARLY_POLLS).includes(command);

const POLLS_API =
  /^(?:until|while +!) +(?:ssh \S+ )?(?:sudo )?(?:(?:kubectl|oc) |curl (?=.*:6443\/(?:ready|health|live)z)(?:.* )?-(?:\w*f|-fail))/;

/** Whether a loop cannot end while the API is unavailable, whatever else it waits for. */
export const pollsApi = (loop: string): boolean => POLLS_API.test(loop) && !/\bbreak\b|\|\||&&/.test(loop);
