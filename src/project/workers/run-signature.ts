import { firstOf } from '../../model/list.js';
import { quoted } from '../../model/command-error.js';
import { relativeToCwd } from '../discovery/files.js';
import type { RunOptions } from '../../model/options.js';

/** The options and inputs of a run. Shards can be merged only if they have the same signature. */
export interface RunSignature {
  /** The options that affect the result. A switch has an empty value, and `PATH` holds the arguments. */
  readonly options: Readonly<Record<string, string>>;
  /** SHA-256 of the texts, by file. */
  readonly inputs: Readonly<Record<string, string>>;
}

/** `base` is the commit that `--changed-since` resolves to. */
export function runSignature(
  paths: readonly string[],
  options: RunOptions,
  { day, base }: { readonly day: string; readonly base: string | undefined },
  texts: readonly { readonly file: string; readonly text: string }[],
): RunSignature {
  const { only, inventory, config, seed, failOn } = options;
  const { createHash } = process.getBuiltinModule('node:crypto');
  const digest = (text: string): string => createHash('sha256').update(text).digest('hex');
  // These options may hold credentials.
  const summary = (value: unknown): string => `(digest ${digest(JSON.stringify(value)).slice(0, 6)})`;
  const flags: Record<string, string | undefined> = {
    PATH: (paths.length > 0 ? paths : ['.']).map(relativeToCwd).sort().join(' '),
    '--only': only && [...new Set(only)].sort().join(','),
    '--inventory': inventory?.map(relativeToCwd).sort().join(' '),
    '--run': options.run && summary(options.run),
    '--var': options.vars && `${Object.keys(options.vars).join(', ')} ${summary(options.vars)}`,
    '--': options.args && summary(options.args),
    '--drill': options.drill?.join(','),
    '--config': config && relativeToCwd(config),
    '--today': day,
    '--seed': seed?.toString(),
    '--changed-since': base,
    '--fail-on': failOn,
    '--fail-on-doubt': options.failOnDoubt ? '' : undefined,
    '--fail-on-unknown': options.failOnUnknown ? '' : undefined,
    '--no-ignores': options.noIgnores ? '' : undefined,
    '--scalable': options.scalable?.join(' '),
    '--tolerate': options.tolerate?.join(' '),
  };
  const inputs = texts.map(({ file, text }) => [file, digest(text)] as const);
  return {
    options: Object.fromEntries(Object.entries(flags).filter((entry): entry is [string, string] => entry[1] !== undefined)),
    inputs: Object.fromEntries(inputs.sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

interface ShardSignature extends RunSignature {
  readonly file: string;
}

const MAX_LISTED_FILES = 3;

/** Describes the first difference between two shards. Undefined if all match. */
export function signatureMismatch([first, ...rest]: readonly ShardSignature[]): string | undefined {
  for (const other of rest) {
    const why = first && (optionMismatch(first, other) ?? inputMismatch(first, other));
    if (why !== undefined) return why;
  }
  return undefined;
}

function optionMismatch(a: ShardSignature, b: ShardSignature): string | undefined {
  const name = [...new Set([...Object.keys(a.options), ...Object.keys(b.options)])].find((one) => a.options[one] !== b.options[one]);
  if (name === undefined) return undefined;
  const describe = ({ options }: ShardSignature) => {
    const value = options[name];
    if (name === 'PATH') return `judged ${quoted(value ?? '.')}`;
    if (name === '--today') return `checked as of ${value}`;
    return value === undefined ? `made without ${name}` : `made with ${name}${value === '' ? '' : ` ${value}`}`;
  };
  const advice = name === '--today' ? ' (give every shard the same --today)' : '';
  return `${quoted(a.file)} was ${describe(a)}, ${quoted(b.file)} was ${describe(b)}${advice}`;
}

function inputMismatch(a: ShardSignature, b: ShardSignature): string | undefined {
  const files = [...new Set([...Object.keys(a.inputs), ...Object.keys(b.inputs)])].filter((file) => a.inputs[file] !== b.inputs[file]);
  const both = files.filter((file) => a.inputs[file] !== undefined && b.inputs[file] !== undefined);
  if (both.length > 0)
    return `${quoted(a.file)} and ${quoted(b.file)} read different versions of ${firstOf(both.sort(), MAX_LISTED_FILES)}: run every shard on the same files`;
  const alone = (one: ShardSignature, other: ShardSignature) =>
    files.filter((file) => one.inputs[file] !== undefined && other.inputs[file] === undefined);
  const [onlyA, onlyB] = [alone(a, b).sort(), alone(b, a).sort()];
  if (onlyA.length > 0) return `${quoted(a.file)} read ${firstOf(onlyA, MAX_LISTED_FILES)}, ${quoted(b.file)} did not`;
  return onlyB.length > 0 ? `${quoted(b.file)} read ${firstOf(onlyB, MAX_LISTED_FILES)}, ${quoted(a.file)} did not` : undefined;
}
