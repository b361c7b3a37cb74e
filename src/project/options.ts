import type { Severity } from '../model/finding.js';
import { isDate } from '../model/time-zone.js';
import { parseTolerateOption } from '../model/toleration.js';
import { lookUp } from '../model/values.js';
import type { RenderOptions } from './gitops/tools.js';
import { CommandError, quoted } from './errors.js';
import { parseScalableOption, SCALABLE_FORMS } from '../model/declaration.js';

/** Options shared by `lint` and `diff`. Paths are relative to the working directory. */
export interface ProjectOptions extends RenderOptions {
  /** The configuration file. Default: `premortem.yaml`, searched upward from each input. */
  readonly config?: string | undefined;
  /** Inventories or dumps to use instead of those that the plans name. */
  readonly inventory?: readonly string[] | undefined;
  /** Values for the variables and placeholders of runbooks. */
  readonly vars?: Readonly<Record<string, string>> | undefined;
  /** The arguments of a runbook. */
  readonly args?: readonly string[] | undefined;
  /** Apply only these rules. */
  readonly only?: readonly string[] | undefined;
  /** The date that expiry dates and ages are compared with, such as `2026-11-24`. Default: the local date. */
  readonly today?: string | undefined;
  /** Selects the cases to explore when there are too many: an unsigned 32-bit integer. */
  readonly seed?: number | undefined;
  /** The lowest severity that fails the run. Default: `failOn` of the configuration, else `error`. */
  readonly failOn?: Severity | 'never' | undefined;
  /** Disregard ignore comments, configured ignores and tolerations, annotations and baselines. */
  readonly noIgnores?: boolean | undefined;
  /** Downtime and data loss that do not count, each as for `--tolerate`: `30s`, `dev-*=any` or `shop/cache=data-loss`. */
  readonly tolerate?: readonly string[] | undefined;
  /** The workloads that may run as several pods for good, each as for `--scalable`: `shop/web` or `shop/queue=false`. */
  readonly scalable?: readonly string[] | undefined;
  /** Show the values of manifests that git does not store in every format, and not only in `pretty`. */
  readonly showUncommitted?: boolean | undefined;
  /** Do not count uncommitted edits as part of a change since an earlier commit. The command line sets this in CI. */
  readonly committedOnly?: boolean | undefined;
}

export interface LintOptions extends ProjectOptions {
  /** Render the manifests and apply them to the snapshots, as `diff` does. */
  readonly gitops?: boolean | undefined;
  /** Commands to simulate, in order, instead of the project's plans. They are never executed. */
  readonly run?: readonly string[] | undefined;
  /** Built-in drills or drill files to simulate instead of the project's plans. */
  readonly drill?: readonly string[] | undefined;
  /** Also fail when a fact that a rule needs is missing. */
  readonly failOnUnknown?: boolean | undefined;
  /** Check only what changed since this git revision. */
  readonly changedSince?: string | undefined;
}

/** Adds the options that only the command line offers. */
export interface RunOptions extends LintOptions {
  /** Check only this share of the clusters; `index` counts from 1. */
  readonly shard?: { readonly index: number; readonly of: number } | undefined;
  /** Measure the time that each rule takes. */
  readonly stats?: boolean | undefined;
}

export const isSeed = (value: number): boolean => Number.isInteger(value) && value >= 0 && value <= 0xffff_ffff;

interface OptionType {
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
}

const TEXT: OptionType = { expected: 'a non-empty string', accepts: (value) => typeof value === 'string' && value !== '' };
const SWITCH: OptionType = { expected: 'true or false', accepts: (value) => typeof value === 'boolean' };
const LIST: OptionType = {
  expected: 'a non-empty array of strings',
  accepts: (value) => Array.isArray(value) && value.length > 0 && value.every(TEXT.accepts),
};
const holdsStrings = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Object.values(value).every((item) => typeof item === 'string');
export const TOLERATE_FORMS = '30s, any, data-loss, NAMESPACE=5m or NAMESPACE/NAME=any,data-loss';
const LEVELS: readonly unknown[] = ['error', 'warning', 'info', 'never'];

export const PROJECT_OPTIONS: Readonly<Record<keyof ProjectOptions, OptionType>> = {
  config: TEXT,
  inventory: LIST,
  only: LIST,
  vars: { expected: 'an object of strings', accepts: (value) => !Array.isArray(value) && holdsStrings(value) },
  args: { expected: 'an array of strings', accepts: (value) => Array.isArray(value) && holdsStrings(value) },
  today: { expected: 'a date such as 2026-11-24', accepts: (value) => typeof value === 'string' && isDate(value) },
  seed: { expected: 'a whole number from 0 to 4294967295', accepts: (value) => typeof value === 'number' && isSeed(value) },
  failOn: { expected: `one of ${LEVELS.join(', ')}`, accepts: (value) => LEVELS.includes(value) },
  noIgnores: SWITCH,
  tolerate: {
    expected: `an array of strings such as ${TOLERATE_FORMS}`,
    accepts: (value) => Array.isArray(value) && value.every((item) => typeof item === 'string' && parseTolerateOption(item)),
  },
  scalable: {
    expected: `an array of strings such as ${SCALABLE_FORMS}`,
    accepts: (value) => Array.isArray(value) && value.every((item) => typeof item === 'string' && parseScalableOption(item)),
  },
  allowRemote: SWITCH,
  showUncommitted: SWITCH,
  committedOnly: SWITCH,
  renderTimeout: {
    expected: 'a whole number of seconds, at least 1',
    accepts: (value) => Number.isSafeInteger(value) && Number(value) > 0,
  },
};

export const LINT_OPTIONS: Readonly<Record<keyof LintOptions, OptionType>> = {
  ...PROJECT_OPTIONS,
  gitops: SWITCH,
  run: LIST,
  drill: LIST,
  failOnUnknown: SWITCH,
  changedSince: TEXT,
};

/** Rejects unknown options and invalid values from untyped callers: a misspelled `failOn` must not let a run pass. */
export function validateOptions(options: object, types: Readonly<Record<string, OptionType>>): void {
  for (const [name, value] of Object.entries(options)) {
    const type = lookUp(types, name);
    if (!type) throw new CommandError(`unknown option ${quoted(name)}`, `options: ${Object.keys(types).join(', ')}`);
    if (value !== undefined && !type.accepts(value)) throw new CommandError(`${name} must be ${type.expected}`);
  }
}
