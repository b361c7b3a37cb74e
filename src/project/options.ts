import { ENCODING_FORMS, isEncoding } from '../model/encodings.js';
import { isDate } from '../model/time-zone.js';
import { parseTolerateOption } from '../model/toleration.js';
import { lookUp } from '../model/values.js';
import { CommandError, quoted } from '../model/command-error.js';
import { parseScalableOption, SCALABLE_FORMS } from '../model/declaration.js';
import type { ProjectOptions, LintOptions } from '../model/options.js';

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
const LEVELS: readonly unknown[] = ['review-first', 'error', 'warning', 'info', 'never'];

export const PROJECT_OPTIONS: Readonly<Record<keyof ProjectOptions, OptionType>> = {
  config: TEXT,
  encoding: { expected: ENCODING_FORMS, accepts: (value) => typeof value === 'string' && isEncoding(value) },
  inventory: LIST,
  only: LIST,
  vars: { expected: 'an object of strings', accepts: (value) => !Array.isArray(value) && holdsStrings(value) },
  args: { expected: 'an array of strings', accepts: (value) => Array.isArray(value) && holdsStrings(value) },
  today: { expected: 'a date such as 2026-11-24', accepts: (value) => typeof value === 'string' && isDate(value) },
  seed: { expected: 'a whole number from 0 to 4294967295', accepts: (value) => typeof value === 'number' && isSeed(value) },
  failOn: { expected: `one of ${LEVELS.join(', ')}`, accepts: (value) => LEVELS.includes(value) },
  failOnDoubt: SWITCH,
  assumeCluster: SWITCH,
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
