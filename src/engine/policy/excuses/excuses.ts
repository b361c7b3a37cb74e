/** Finds the excuses that a change adds: whatever makes premortem accept more than it did in the base. */
import type { ConfigDocument } from '../../../generated/documents.js';
import { readConfig } from '../../../input/read/config.js';
import { offsets, withOffsets } from '../../../input/read/explain/problem.js';
import type { Parsed } from '../../../input/read/fragment.js';
import { parseInput } from '../../../input/read/parse.js';
import { suppressionsOf } from '../../../input/read/suppressions.js';
import { allTolerationsIn } from '../../../input/read/tolerations.js';
import { uniqueBy } from '../../../model/collections.js';
import { type Bounds, boundsOf, isNarrow } from '../../../model/concern.js';
import { declaredName } from '../../../model/declaration.js';
import { firstOf, list } from '../../../model/list.js';
import { type Place, below } from '../../../model/place.js';
import type { Suppression } from '../../../model/suppression.js';
import { type Toleration, allows, describeAllowance } from '../../../model/toleration.js';
import { definedFields } from '../../../model/values.js';
import { commandRowsIn } from '../../../input/read/command-rows.js';
import { type CommandRow, describeRow } from '../../../model/command-row.js';

/** `text` is a clause that begins with a verb, and whose subject is the change. */
export type Excuse = { readonly text: string; readonly place: Place; readonly reason?: string | undefined } & (
  | { readonly kind: 'ignore'; readonly rules: readonly string[]; readonly bounds: Bounds }
  | { readonly kind: 'toleration'; readonly toleration: Toleration }
  /** A fact about one workload or step, which keeps `rules` from reporting it. */
  | { readonly kind: 'declaration'; readonly rules: readonly string[]; readonly workload?: string }
);

/** The text that a file had in the base. Undefined for a new file. */
export type EarlierText = (file: Parsed) => string | undefined;

const MAX_NAMED = 3;

/** A missing list stands for everything. */
const includesAll = (wider: readonly string[] | undefined, narrower: readonly string[] | undefined): boolean =>
  wider === undefined || narrower?.every((item) => wider.includes(item)) === true;

/** Whether `old` accepted everything that `now` accepts. Patterns and selectors are compared as text. */
const covers = (old: Toleration, now: Toleration): boolean =>
  allows(old, now) &&
  (old.by === 'annotation' || old.place!.file === now.place!.file) &&
  (['namespaces', 'workloads', 'paths'] as const).every((key) => includesAll(old[key], now[key])) &&
  (old.selector === undefined || old.selector === now.selector) &&
  (old.until === undefined || (now.until !== undefined && now.until <= old.until));

export function describeScope({ namespaces, selector, workloads }: Toleration): string {
  const parts = [
    ...(workloads ? [firstOf(workloads, MAX_NAMED)] : []),
    ...(selector === undefined ? [] : [`pods with ${selector}`]),
    ...(namespaces ? [`${namespaces.length === 1 ? 'the namespace' : 'the namespaces'} ${firstOf(namespaces, MAX_NAMED)}`] : []),
  ];
  return parts.length > 0 ? parts.join(' in ') : 'the whole cluster';
}

/** The tolerations that are new or wider. */
export function newTolerations(before: readonly Toleration[], after: readonly Toleration[]): Excuse[] {
  const added = after.filter((now) => !before.some((old) => covers(old, now)));
  return added.map((toleration) => {
    const text = `tolerates ${describeAllowance(toleration)} for ${describeScope(toleration)}`;
    return { kind: 'toleration', toleration, text, place: toleration.place!, reason: toleration.reason };
  });
}

export const declaresNoData = (workload: string, place: Place): Excuse => ({
  kind: 'declaration',
  rules: ['outage/irreversible-loss', 'workload/replica-data-lost'],
  workload,
  text: `declares that ${workload} loses no data`,
  place,
});

type Ignore = Omit<Suppression, 'by'>;

function ignoring(entry: Ignore): Excuse {
  const { rules, paths, until, place, reason } = entry;
  const bounds = boundsOf(entry);
  const fields = Object.entries({ ...bounds, ...definedFields({ paths: paths?.join(), until }) }).map((field) => field.join(' '));
  const what = isNarrow(bounds) ? `accepts one concern of ${list(rules)}` : `ignores ${list(rules)}`;
  return { kind: 'ignore', rules, bounds, text: fields.length > 0 ? `${what} (${fields.join(', ')})` : what, place, reason };
}

function excusesOfPart(part: Pick<ConfigDocument, 'ignores' | 'disable' | 'severity'>, at: Place): Excuse[] {
  const ofRule = (rule: string, text: string, place: Place): Excuse => ({ kind: 'ignore', rules: [rule], bounds: {}, text, place });
  const ignores = (part.ignores ?? []).map(({ rule, paths, ...fields }, index) => {
    const place = { file: at.file, pointer: `${at.pointer}/ignores/${index}/rule` };
    return ignoring({ ...fields, rules: [rule], ...(paths !== undefined && { paths: [paths].flat() }), place });
  });
  const disabled = (part.disable ?? []).map((rule, index) => ofRule(rule, `disables ${rule}`, below(below(at, 'disable'), index)));
  const notes = Object.keys(part.severity ?? {}).filter((rule) => part.severity![rule] === 'info');
  return [...ignores, ...disabled, ...notes.map((rule) => ofRule(rule, `lowers ${rule} to a note`, below(below(at, 'severity'), rule)))];
}

const describing = (row: CommandRow): Excuse => ({
  kind: 'declaration',
  rules: ['input/plan'],
  text: `declares that ${describeRow(row)}, which applies only once it is merged`,
  place: row.place,
});

function excusesOfConfig(config: ConfigDocument, file: string): Excuse[] {
  const overrides = (config.overrides ?? []).flatMap((override, index) => {
    const own = excusesOfPart(override, { file, pointer: `/0/overrides/${index}` });
    return own.map((excuse) => ({ ...excuse, text: `${excuse.text} for ${list([override.paths].flat())}` }));
  });
  const declarations = (config.workloads ?? []).flatMap((entry, index) =>
    entry.losesData === false ? declaresNoData(declaredName(entry), { file, pointer: `/0/workloads/${index}/losesData` }) : [],
  );
  return [...excusesOfPart(config, { file, pointer: '/0' }), ...overrides, ...declarations, ...commandRowsIn(config, file).map(describing)];
}

/** An invalid configuration excuses nothing. */
function newInConfig(parsed: Parsed, earlierText: string): Excuse[] {
  const { file } = parsed;
  const before = readConfig(parseInput({ file, text: earlierText })).config;
  const after = readConfig(parsed).config;
  const known = new Set(excusesOfConfig(before, file).map(({ text }) => text));
  const added = excusesOfConfig(after, file).filter(({ text }) => !known.has(text));
  return [...added, ...newTolerations(allTolerationsIn(before, file), allTolerationsIn(after, file))];
}

const HARMLESS_STEP = /premortem: *(?:skip|changes +nothing|stops +nothing)\b|\baffects"?: *\{ *\}/g;

/** A comment is new if its text occurs more often than before. */
function newInDocument(parsed: Parsed, earlierText: string): Excuse[] {
  const { file, source } = parsed;
  const declarations = [...source.text.matchAll(HARMLESS_STEP)].map(({ index, 0: { length } }): Excuse => {
    const place = offsets(file, index, index + length);
    return { kind: 'declaration', rules: ['input/plan'], text: 'declares that a step stops nothing', place };
  });
  const all = [...suppressionsOf(parsed).suppressions.map(ignoring), ...declarations];
  const byText = Map.groupBy(all, ({ place, kind }) => {
    const { start, end } = withOffsets(source).locate(place.pointer);
    return source.text.slice(kind === 'ignore' ? start : source.text.lastIndexOf('\n', start) + 1, end).trim();
  });
  return [...byText].flatMap(([text, same]) => same.slice(earlierText.split(text).length - 1));
}

/** The excuses that a change adds to configurations, and to the documents that they apply to. */
export function newExcuses(configs: readonly Parsed[], documents: readonly Parsed[], earlierText: EarlierText): Excuse[] {
  const newIn = (files: readonly Parsed[], find: typeof newInConfig): Excuse[] =>
    uniqueBy(files, ({ file }) => file).flatMap((parsed) => {
      const earlier = earlierText(parsed) ?? '';
      return earlier === parsed.source.text ? [] : find(parsed, earlier);
    });
  return [...newIn(configs, newInConfig), ...newIn(documents, newInDocument)];
}
