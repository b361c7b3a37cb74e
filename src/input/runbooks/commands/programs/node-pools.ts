/** The steps that the command lines of node pool platforms have in common. */
import type { RolloutOptions, RolloutSettings } from '../../../../model/rollout.js';
import { poolTraitsOf } from '../../../../kubernetes/platforms/rollouts.js';
import { definedFields } from '../../../../model/values.js';
import { formatCommand, hasUnknown } from '../../../../source/shell.js';
import { type PartialOptions } from '../../../read/pools/configuration.js';
import { readFlags } from '../../../read/pools/settings.js';
import type { Arguments } from '../flags.js';
import { clusterStep, type Program, type Reading, UNKNOWN } from '../program.js';
import type { StepDraft } from '../../../../model/step-document.js';

type PoolStep = (platform: string, pool: string | undefined, options: PartialOptions) => Reading;

export const rolloutOf = (platform: string, options: PartialOptions): RolloutSettings => ({ platform, ...definedFields(options) });

export const upgrade = (component: string, to: string | undefined, fields: StepDraft = {}): Reading =>
  clusterStep({ action: 'upgrade', component, ...(to !== undefined && { to }), ...fields });

export function onPool(platform: string, pool: string | undefined, options: PartialOptions, fields: StepDraft): Reading {
  if (pool === undefined) return UNKNOWN;
  return clusterStep({
    ...fields,
    nodes: { labels: { [poolTraitsOf(platform).poolLabel!]: pool } },
    rollout: rolloutOf(platform, options),
  });
}

export const upgradePool = (platform: string, pool: string | undefined, to: string | undefined, options: PartialOptions): Reading =>
  onPool(platform, pool, options, { action: 'upgrade', component: 'kubelet', ...(to !== undefined && { to }) });

export const deletePool: PoolStep = (platform, pool, options) => onPool(platform, pool, options, { action: 'remove', mode: 'graceful' });

/** Stores settings for the later rollouts of a pool, or of every pool (`*`). */
export const configurePool: PoolStep = (platform, pool, options) => {
  if (pool === undefined || Object.keys(definedFields(options)).length === 0) return UNKNOWN;
  return clusterStep({
    action: 'configure',
    set: {},
    rollout: rolloutOf(platform, { ...options, pools: pool === '*' ? undefined : [pool] }),
  });
};

export const awaitPool = (pool = '*'): Reading => ({ effect: { kind: 'read-only' }, awaitedPool: hasUnknown(pool) ? '*' : pool });

/** Makes the wait commands of a program gates, because runbooks drop other read-only commands. */
export const withWaitGates =
  (program: Program): Program =>
  (args, command) => {
    const reading = program(args, command);
    if (reading.awaitedPool === undefined) return reading;
    // A step may not contain unknown values.
    const words = command.words.map((word) => (hasUnknown(word) ? `${/^--[\w-]+=/.exec(word)?.[0] ?? ''}*` : word));
    return { ...reading, ...clusterStep({ action: 'gate', gate: { command: formatCommand({ ...command, words }) } }) };
  };

export type FlagParser = <Value>(flag: string, parse: (text: string) => Value | undefined) => Value | undefined;

/** Reports the flags whose values cannot be parsed, such as unknown variables. */
export const withParsedFlags =
  (read: (args: Arguments, parsed: FlagParser) => Reading) =>
  (args: Arguments): Reading => {
    const unknownFlags: string[] = [];
    const reading = read(args, (flag, parse) => {
      const text = args.value(flag);
      const value = text === undefined ? undefined : parse(text);
      if (text !== undefined && value === undefined) unknownFlags.push(`--${flag}=${text}`);
      return value;
    });
    return unknownFlags.length > 0 ? { ...reading, unknownFlags: [...(reading.unknownFlags ?? []), ...unknownFlags] } : reading;
  };

/** Reads the flags in the platform's table of settings, and reports those whose values are not simulated. */
export const withSettings =
  (platform: string, read: (args: Arguments, options: RolloutOptions) => Reading) =>
  (args: Arguments): Reading => {
    const { options, unsimulated } = readFlags(poolTraitsOf(platform), (flag) => (args.has(flag) ? (args.value(flag) ?? '') : undefined));
    const reading = read(args, options);
    return unsimulated.length > 0 ? { ...reading, unknownFlags: [...(reading.unknownFlags ?? []), ...unsimulated] } : reading;
  };
