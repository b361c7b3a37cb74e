/** Reads a provider's table of rollout settings, from the fields of a pool or from the flags of a command. */
import type { RolloutOptions } from '../../../model/rollout.js';
import { lookUp, scalarAt, valuesAt } from '../../../model/values.js';
import type { PoolSetting, PoolTraits } from '../../../kubernetes/platforms/platform.js';

type SettingsTable = Pick<PoolTraits, 'settings' | 'surgeIsSeparate'>;

export interface SettingsReading {
  readonly options: RolloutOptions;
  /** The fields or flags whose values are not simulated. */
  readonly unsimulated: readonly string[];
}

/** Reads a setting that is one option. */
export const readAs =
  <Key extends keyof RolloutOptions>(key: Key, parse: (text: string) => RolloutOptions[Key] | undefined): PoolSetting['read'] =>
  (text) =>
    parse(text) === undefined ? undefined : { [key]: parse(text) };

/** Reads a setting that has fixed values. */
export const readChoice =
  (choices: Readonly<Record<string, RolloutOptions>>): PoolSetting['read'] =>
  (text) =>
    lookUp(choices, text);

export const NOT_SIMULATED: PoolSetting['read'] = () => undefined;

/** A field of a value written as `key=value,...` or as JSON. */
export const fieldOf = (text: string, key: string): string | undefined =>
  new RegExp(`\\b${key}(?:=|"\\s*:\\s*"?)([^,}"\\s]+)`).exec(text)?.[1];

/** `flagValue` returns the empty string for a flag without a value. A command leaves the settings that it omits as they are. */
export function readFlags({ settings = [] }: SettingsTable, flagValue: (flag: string) => string | undefined): SettingsReading {
  const options: RolloutOptions = {};
  const unsimulated = new Set<string>();
  for (const { flag, key, switches = {}, read } of settings) {
    for (const [name, text] of Object.entries(switches)) if (flagValue(name) !== undefined) Object.assign(options, read(text));
    const written = flag && flagValue(flag);
    if (written === undefined) continue;
    const text = key ? fieldOf(written, key) : written;
    if (text === undefined && settings.some((other) => other.flag === flag && fieldOf(written, other.key!))) continue;
    const own = text === undefined ? undefined : read(text);
    if (own) Object.assign(options, own);
    else unsimulated.add(`--${flag}=${written}`);
  }
  return { options, unsimulated: [...unsimulated] };
}

/** The name of a setting in Terraform. */
export const attributeOf = ({ field, attribute }: PoolSetting): string =>
  attribute ?? field.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** Neither an API nor Terraform tells these values from an absent field. */
const UNSET = /^(?:0[%s]?|false|)$/;

/** `holderOf` returns the document that has the value for a path. */
export function readFields(
  { settings = [], surgeIsSeparate }: SettingsTable,
  pathOf: (setting: PoolSetting) => string,
  holderOf: (path: string) => unknown,
): SettingsReading {
  const options: RolloutOptions = {};
  const unsimulated: string[] = [];
  for (const setting of settings) {
    const path = pathOf(setting);
    const text = scalarAt(holderOf(path), path) ?? String(valuesAt(holderOf(path), path).length > 0);
    if (UNSET.test(text) || (setting.strategy && setting.strategy !== (options.strategy ?? 'rolling'))) continue;
    const own = setting.read(text);
    if (own) Object.assign(options, own);
    else unsimulated.push(path);
  }
  // Where the two amounts add up, a pool that has one has no default for the other.
  const hasAmount = !surgeIsSeparate && options.strategy !== 'blue-green' && (options.maxSurge ?? options.maxUnavailable) !== undefined;
  return { options: { ...(hasAmount && { maxSurge: 0, maxUnavailable: 0 }), ...options }, unsimulated };
}

/** Reads a pool with the field names of the provider's API. */
export const readApiFields = (traits: SettingsTable, pool: unknown): SettingsReading =>
  readFields(
    traits,
    ({ field }) => field,
    () => pool,
  );

/** The `rollout` settings of an update, for a Terraform resource. */
export function readAttributes(traits: SettingsTable, holderOf: (path: string) => unknown): SettingsReading {
  const {
    options: { respectBudgetsOnDeletion: _, ...options },
    unsimulated,
  } = readFields(traits, attributeOf, holderOf);
  return { options, unsimulated };
}
