import { opaquePlaces, type Touched } from '../../engine/policy/outcome.js';
import { configuredThresholds, type ThresholdsAt } from '../../engine/policy/thresholds.js';
import type { Report } from '../../model/report.js';
import type { ShardResult } from '../../report/compare/merge-shards.js';
import type { Finding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import { mismatches } from '../../input/read/explain/mismatch.js';
import type { Read } from '../../input/load/read.js';
import { parseInput } from '../../input/read/parse.js';
import { fnv1a } from '../../model/fnv1a.js';
import { printJson } from '../../report/formats/json.js';
import { pretty } from '../../report/formats/pretty.js';
import type { ToolInfo, Replacement, Sources } from '../../report/reporter.js';
import { reporters } from '../../report/reporters.js';
import type { Location } from '../../source/source.js';
import { CommandError, quoted } from '../../model/command-error.js';
import type { MaskedLint } from '../results.js';
import type { RunSignature } from './run-signature.js';
import { type Configuration, DEFAULT_THRESHOLD, type FailOn } from '../../engine/policy/settings.js';
import { findResult } from '../../model/collections.js';
import type { Analysis } from '../analyze.js';
import { VERSION } from '../version.js';

/** Shard `index` of `of`, counted from 1. */
export type Shard = ShardResult['shard'];

type StoredLocation = readonly [
  line: number,
  column: number,
  endLine: number,
  endColumn: number,
  inQuote?: NonNullable<Location['inQuote']>,
];

const stored = ({ line, column, endLine, endColumn, inQuote }: Location): StoredLocation =>
  inQuote ? [line, column, endLine, endColumn, inQuote] : [line, column, endLine, endColumn];

/** A shard's file for `premortem merge`. It includes locations and source lines, so that any format can be printed without the inputs. */
export interface PartialReport extends ShardResult, RunSignature {
  readonly premortem: 'partial';
  /** The premortem version that wrote it. Shards of different versions cannot be merged. */
  readonly version: string;
  /** A checksum of the other fields, which detects truncation and edits. */
  readonly digest: string;
  readonly places: Readonly<Record<string, StoredLocation>>;
  readonly lines: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** With `--changed-since`: annotation locations, keyed by a finding's evidence. */
  readonly spots?: Readonly<Record<string, Location>>;
  /** The commands that a report suggests, each with the arguments of the run. */
  readonly commands?: Readonly<Record<string, string>>;
  /** The edits of each mitigation, by plan, cluster and change. */
  readonly repairs: Readonly<Record<string, readonly Replacement[]>>;
  /** The failOn thresholds of each plan's file, and of each file and rule with a finding. */
  readonly limits: Readonly<Record<string, readonly FailOn[]>>;
  /** With `--changed-since`: the missing facts and unrecognized commands that the change introduced. */
  readonly touched?: readonly string[];
  readonly broken: boolean;
}

/** The part of a run that one shard checks. */
export interface ShardSelection {
  readonly inputs: Read;
  /** Whether this shard reports the findings about a cluster. Every shard reports those that are about none. */
  readonly reports: (cluster: string | undefined) => boolean;
  /** Where its results belong in the whole run. */
  readonly position: Omit<ShardResult, 'report'>;
}

/** Assigns clusters to shards in the order of their name hashes, which separates similar names. */
export function selectShard(allInputs: Read, shard: Shard): ShardSelection {
  const clusters = [...new Set(allInputs.inventories.map(({ name }) => name))];
  const sortKey = (name: string) => `${fnv1a(name)}${name}`;
  const own = new Set(clusters.toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1)).filter((_, i) => i % shard.of === shard.index - 1));
  const reports = (cluster: string | undefined): boolean => cluster === undefined || own.has(cluster) || !clusters.includes(cluster);
  const pairs = allInputs.pairs.filter(({ inventory }) => own.has(inventory.name));
  const inventories = allInputs.inventories.filter(({ name }) => own.has(name));
  return {
    inputs: { ...allInputs, pairs, inventories, findings: allInputs.findings.filter(({ cluster }) => reports(cluster)) },
    reports,
    position: {
      shard,
      pairs: allInputs.pairs.map(({ plan, inventory }) => [plan.name, inventory.name] as const),
      clusters,
      own: [...own],
      timelines: pairs.map((pair) => allInputs.pairs.indexOf(pair)),
      believed: inventories.map((inventory) => allInputs.inventories.indexOf(inventory)),
    },
  };
}

const commandKey = (command: string, clusterFiles: readonly string[] = []): string => [command, ...clusterFiles].join('\0');

const keyOf = ({ file, pointer, key }: Place): string => JSON.stringify([file, pointer, ...(key ? [true] : [])]);

const spotKey = (evidence: Finding['evidence']): string => fnv1a(evidence.map(({ place }) => keyOf(place)).join());

const limitKey = (file: string, rule: string | undefined): string => JSON.stringify([file, rule]);

function limitsOf({ findings, timelines }: Report, config: Configuration): PartialReport['limits'] {
  const entry = (file: string, rule?: string): [string, FailOn[]] => [limitKey(file, rule), configuredThresholds(config.of(file), rule)];
  const ofPlans = timelines.map(({ planFile }) => entry(planFile));
  const ofFindings = findings.map(({ evidence, rule }) => entry(evidence[0].place.file, rule));
  return Object.fromEntries([entry('.'), ...ofPlans, ...ofFindings]);
}

/** The configured thresholds, as the shards recorded them. */
export function thresholdsIn(partials: readonly PartialReport[]): ThresholdsAt {
  const recorded = new Map(partials.flatMap(({ limits }) => Object.entries(limits)));
  return (file, rule) => recorded.get(limitKey(file, rule)) ?? [DEFAULT_THRESHOLD];
}

const factKey = ({ plan, cluster, message, evidence: [{ place }] }: Finding): string =>
  JSON.stringify([keyOf(place), plan ?? null, cluster ?? null, message]);

/** What the shards attribute to the change. Undefined if they ran without `--changed-since`. */
export function touchedIn(partials: readonly PartialReport[]): Touched | undefined {
  if (partials.every(({ touched }) => touched === undefined)) return undefined;
  const all = new Set(partials.flatMap(({ touched = [] }) => touched));
  return { finding: (finding) => all.has(factKey(finding)), place: (place) => all.has(keyOf(place)) };
}

/** Serializes a shard. Every format is rendered once to record the locations and lines that it needs. */
export async function serializePartial(result: Omit<Analysis, keyof MaskedLint> & MaskedLint, about: ToolInfo): Promise<string> {
  const places = new Map<string, Location>();
  const lines = new Map<string, Map<number, string>>();
  const { sources, report, shard, touched } = result;
  const repairs = new Map<string, readonly Replacement[]>();
  const spots = new Map<string, Location>();
  const commands = new Map<string, string>();
  const recording: Sources = {
    withArguments(command, clusterFiles) {
      const whole = sources.withArguments?.(command, clusterFiles) ?? command;
      return commands.getOrInsertComputed(commandKey(command, clusterFiles), () => sources.mask?.(whole) ?? whole);
    },
    locate(place) {
      const at = sources.locate(place);
      places.set(keyOf(place), at);
      return at;
    },
    line(file, n) {
      const text = sources.line(file, n);
      if (text !== undefined) lines.set(file, (lines.get(file) ?? new Map<number, string>()).set(n, text));
      return text;
    },
    ...(sources.spot && {
      spot(evidence) {
        const at = sources.spot!(evidence);
        spots.set(spotKey(evidence), at);
        return at;
      },
    }),
    ...(sources.repairs && {
      repairs(...change) {
        const edits = sources.repairs!(...change);
        repairs.set(JSON.stringify(change), edits);
        return edits;
      },
    }),
  };
  const look = { colour: false, unicode: false, columns: 100 };
  pretty(report, recording, look);
  pretty(report, recording, { ...look, verbose: true });
  for (const load of Object.values(reporters)) (await load())(report, recording, look, about);
  const partial: Omit<PartialReport, 'digest'> = {
    premortem: 'partial',
    version: VERSION,
    ...shard!,
    report,
    places: Object.fromEntries([...places].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, location]) => [key, stored(location)])),
    lines: Object.fromEntries([...lines].sort(([a], [b]) => (a < b ? -1 : 1)).map(([file, texts]) => [file, Object.fromEntries(texts)])),
    repairs: Object.fromEntries([...repairs].filter(([, edits]) => edits.length > 0).sort(([a], [b]) => (a < b ? -1 : 1))),
    ...(sources.spot && { spots: Object.fromEntries([...spots].sort(([a], [b]) => (a < b ? -1 : 1))) }),
    commands: Object.fromEntries(commands),
    limits: limitsOf(report, result.configuration),
    ...(touched && {
      touched: [
        ...new Set([
          ...report.findings.filter((one) => one.rule === 'input/unknown' && touched.finding(one)).map(factKey),
          ...opaquePlaces(report.timelines).filter(touched.place).map(keyOf),
        ]),
      ],
    }),
    broken: result.isInvalid,
  };
  return printJson({ ...partial, digest: digestOf(partial) } satisfies PartialReport);
}

const digestOf = (partial: Omit<PartialReport, 'digest'>): string =>
  process.getBuiltinModule('node:crypto').createHash('sha256').update(JSON.stringify(partial)).digest('hex');

/** Parses a shard's file. Throws a CommandError if it is invalid, was modified, or comes from another version. */
export function parsePartial(file: string, content: string): PartialReport {
  let value: unknown;
  try {
    value = JSON.parse(content);
  } catch (error) {
    const why = content.includes('"premortem": "partial"') ? `: it is truncated or was modified (${(error as Error).message})` : '';
    throw new CommandError(`${quoted(file)} is not a shard report${why}`, WRITES);
  }
  const one = value as PartialReport | null;
  if (typeof one !== 'object' || one === null || one.premortem !== 'partial')
    throw new CommandError(`${quoted(file)} is not a shard report`, WRITES);
  if (one.version !== VERSION)
    throw new CommandError(
      `${quoted(file)} was written by premortem ${quoted(String(one.version))}, and this is ${VERSION}`,
      'use the same version for the shards and for merge',
    );
  const [wrong] = mismatches('PartialDocument', value, 0, parseInput({ file, text: content }));
  if (wrong) throw new CommandError(`${quoted(file)} is not a shard report: ${wrong.message}`, WRITES);
  const { digest, ...rest } = one;
  if (digest !== digestOf(rest))
    throw new CommandError(`${quoted(file)} was modified after the shard wrote it: its checksum does not match`, 'run that shard again');
  return one;
}

const WRITES = 'premortem lint --shard 1/4 -o shard-1.json writes one';

/** Locations and source lines from the shards. */
export function partialSources(partials: readonly PartialReport[]): Sources {
  const locate = (place: Place): Location => {
    const key = keyOf(place);
    const found = partials.find(({ places }) => Object.hasOwn(places, key))?.places[key] ?? [1, 1, 1, 1];
    const [line, column, endLine, endColumn, inQuote] = found;
    return { file: place.file, line, column, endLine, endColumn, ...(inQuote && { inQuote }) };
  };
  return {
    locate,
    withArguments: (command, clusterFiles) =>
      findResult(partials, ({ commands }) => commands?.[commandKey(command, clusterFiles)]) ?? command,
    ...(partials.some(({ spots }) => spots !== undefined) && {
      spot: (evidence) => {
        const key = spotKey(evidence);
        return partials.find(({ spots = {} }) => Object.hasOwn(spots, key))?.spots?.[key] ?? locate(evidence[0].place);
      },
    }),
    repairs(...change) {
      const key = JSON.stringify(change);
      return partials.find(({ repairs }) => Object.hasOwn(repairs, key))?.repairs[key] ?? [];
    },
    line: (file, n) => {
      for (const { lines } of partials) {
        const text = Object.hasOwn(lines, file) ? lines[file]![String(n)] : undefined;
        if (text !== undefined) return text;
      }
      return undefined;
    },
  };
}
