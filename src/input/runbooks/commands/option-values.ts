/** The values of options, as Go's flag parsers read them (spf13/pflag, `strconv.ParseBool`, `strconv.ParseInt`, `time.ParseDuration`). */
import { DURATION, formatDuration, MAX_DURATION } from '../../../model/duration.js';

export interface ValueType {
  /** What the program accepts, as the object of "write". */
  readonly expected: string;
  /** The value in its usual spelling. Undefined if the program refuses it. */
  readonly read: (text: string) => string | undefined;
  /** The value needs `=`, so the option never takes the next word. */
  readonly isOptional?: true;
}

function readBoolean(text: string): string | undefined {
  if (/^(?:1|t|T|true|True|TRUE)$/.test(text)) return 'true';
  return /^(?:0|f|F|false|False|FALSE)$/.test(text) ? 'false' : undefined;
}

/** A leading zero selects the base 8, and underscores may separate digits. */
const INTEGER = /^([+-]?)(0x(?:_?[\da-f])+|0b(?:_?[01])+|0o(?:_?[0-7])+|0(?:_?[0-7])*|[1-9](?:_?\d)*)$/i;
const MAX_INT64 = 2n ** 63n - 1n;

function readInteger(text: string): string | undefined {
  const [, sign, digits] = INTEGER.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const amount = BigInt(digits.replaceAll('_', '').replace(/^0(?=\d)/, '0o'));
  return amount > MAX_INT64 ? undefined : String(sign === '-' ? -amount : amount);
}

const MILLISECONDS: Readonly<Record<string, number>> = { ns: 1e-6, us: 1e-3, µs: 1e-3, μs: 1e-3, ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
const DURATION_PART = /(\d+(?:\.\d*)?|\.\d+)(ns|[uµμ]s|ms|s|m|h)/g;
const MAX_GO_DURATION = Number(MAX_INT64) / 1e6;

/** A duration of more than a year is read as a year. */
function readDuration(text: string): string | undefined {
  const unsigned = text.replace(/^[+-]/, '');
  if (unsigned !== '0' && (unsigned === '' || unsigned.replaceAll(DURATION_PART, '') !== '')) return undefined;
  const total = unsigned.matchAll(DURATION_PART).reduce((sum, [, amount, unit]) => sum + Number(amount) * MILLISECONDS[unit!]!, 0);
  if (total > MAX_GO_DURATION) return undefined;
  if (total === 0) return DURATION.test(text) ? text : '0';
  if (DURATION.test(text) && total >= 1 && total <= MAX_DURATION) return text;
  return (text.startsWith('-') ? '-' : '') + formatDuration(Math.min(Math.ceil(total), MAX_DURATION));
}

export const TEXT: ValueType = { expected: 'a value', read: (text) => text };
export const BOOLEAN: ValueType = { expected: 'true or false', read: readBoolean, isOptional: true };
export const WHOLE_NUMBER: ValueType = { expected: 'a whole number', read: readInteger };
export const GO_DURATION: ValueType = { expected: 'a duration with the unit s, m or h, such as 90s or 20m', read: readDuration };

export const matching = (pattern: RegExp, expected: string): ValueType => ({
  expected,
  read: (text) => (pattern.test(text) ? text : undefined),
});

/** The options of klog. */
export const LOG_TYPES: Readonly<Record<string, ValueType>> = {
  level: matching(/^[+-]?\d{1,9}$/, 'a whole number'),
  vmodule: matching(/^(?:[^=,]+=\+?\d{1,9}(?:,|$)|,)*$/, 'PATTERN=LEVEL'),
};

/** An option that was a switch once, and still accepts those values. */
export const formerSwitch = (pattern: RegExp, expected: string): ValueType => ({
  expected,
  read: (text) => (pattern.test(text) ? text : readBoolean(text)),
  isOptional: true,
});
