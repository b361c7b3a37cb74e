/** The effect of a merge for the reader: a line of counts for each cluster, and a row for each object. */
import { firstOf, plural } from '../../model/list.js';
import { MERGE_ACTIONS, type MergeAction, type MergeEffect, type ObjectEffect, type UnknownEffect } from '../../model/merge.js';
import { clusterInWords } from './cluster-names.js';

export interface MergeSection {
  readonly heading: string;
  readonly rows: readonly { readonly action: string; readonly text: string }[];
}

const PARTICIPLES: Readonly<Record<MergeAction, string>> = {
  reject: 'rejected',
  delete: 'deleted',
  replace: 'replaced',
  restart: 'restarted',
  update: 'changed in place',
  create: 'created',
  skip: 'left as is',
};

/** Limits that keep a comment short. JSON has everything. */
const MAX_ROWS: Readonly<Record<MergeAction, number>> = { reject: 10, delete: 10, replace: 10, restart: 8, update: 6, create: 4, skip: 3 };
const MAX_DETAILED_CLUSTERS = 3;
const MAX_CLUSTERS = 10;
const MAX_NAMES = 5;
const MAX_REASONS = 5;

/** Names some clusters. The clusters that several installations of Argo CD select by the same labels are named together. */
export function describeClusters(clusters: readonly string[], most: number): string {
  const parts = [...new Set(clusters)].map((name) => /^every cluster of (.+?)( with .+)/.exec(name) ?? [name]);
  const names = [...Map.groupBy(parts, ([name, , labels]) => labels ?? name!).values()].map((group) => {
    const [name, , labels] = group[0]!;
    return labels === undefined
      ? name!
      : `every cluster of ${firstOf(
          group.map(([, host]) => host!),
          most,
        )}${labels}`;
  });
  return firstOf(names.map(clusterInWords), most);
}

/** Clusters with the same effect share a section. Those with the most drastic effect come first. */
export function mergeSections(effects: readonly MergeEffect[]): MergeSection[] {
  const rankOf = ([first]: readonly MergeEffect[]): number =>
    MERGE_ACTIONS.indexOf(MERGE_ACTIONS.find((one) => first!.objects.some(({ action }) => action === one)) ?? 'update');
  const same = Map.groupBy(effects, ({ objects, unknown }) => JSON.stringify([objects, unknown]));
  const groups = [...same.values()].toSorted((a, b) => rankOf(a) - rankOf(b));
  const namesOf = (group: readonly MergeEffect[]): string =>
    describeClusters(
      group.map(({ cluster }) => cluster),
      MAX_NAMES,
    );
  const sections = groups.slice(0, MAX_CLUSTERS).map((group, index) => {
    const { objects, unknown = [] } = group[0]!;
    const rows = [
      ...[...Map.groupBy(objects, ({ action }) => action)].flatMap(([action, own]) => rowsOf(action, own)),
      ...unknownRows(unknown),
    ];
    return { heading: `Effect of the merge on ${namesOf(group)}: ${countsOf(group[0]!)}`, rows: index < MAX_DETAILED_CLUSTERS ? rows : [] };
  });
  const rest = groups.slice(MAX_CLUSTERS).flat();
  return rest.length === 0 ? sections : [...sections, { heading: `The merge also changes ${namesOf(rest)}`, rows: [] }];
}

/** The effect on all clusters in one line. */
export function mergeHeading(effects: readonly MergeEffect[]): string {
  const sections = mergeSections(effects);
  if (sections.length === 1) return sections[0]!.heading;
  const objects = effects
    .flatMap((effect) => effect.objects)
    .toSorted((a, b) => MERGE_ACTIONS.indexOf(a.action) - MERGE_ACTIONS.indexOf(b.action));
  const unknown = effects.flatMap((effect) => effect.unknown ?? []);
  return `Effect of the merge on ${plural(effects.length, 'cluster')}: ${countsOf({ objects, unknown })}`;
}

function countsOf({ objects, unknown = [] }: Pick<MergeEffect, 'objects' | 'unknown'>): string {
  const wordOf = ({ action, uncertain }: ObjectEffect): string => `${uncertain ? 'may be ' : ''}${PARTICIPLES[action]}`;
  const nodes = objects.filter(({ object, action }) => object.startsWith('Nodes of ') && action !== 'skip');
  const groups = Map.groupBy(
    objects.filter((one) => !nodes.includes(one)),
    wordOf,
  );
  const counts = [
    ...new Set(nodes.map((one) => `nodes ${wordOf(one)}`)),
    ...[...groups].map(([word, own]) => `${own.flatMap(({ cascades = [] }) => [0, ...cascades]).length} ${word}`),
  ];
  if (unknown.length === 0) return counts.join(', ');
  return counts.length === 0 ? 'unknown' : `${counts.join(', ')}, the rest unknown`;
}

function unknownRows(unknown: readonly UnknownEffect[]): MergeSection['rows'] {
  const groups = [...Map.groupBy(unknown, ({ reason }) => reason)];
  const subjectsOf = (own: readonly UnknownEffect[]): string => firstOf([...new Set(own.map(({ subject }) => subject))], MAX_NAMES);
  const rest = groups.slice(MAX_REASONS).flatMap(([, own]) => own);
  const texts = groups.slice(0, MAX_REASONS).map(([reason, own]) => `${subjectsOf(own)}: ${reason}`);
  return [...texts, ...(rest.length > 0 ? [subjectsOf(rest)] : [])].map((text) => ({ action: 'unknown', text }));
}

function rowsOf(action: MergeAction, all: readonly ObjectEffect[]): MergeSection['rows'] {
  const objects = all.filter(({ incidental }) => !incidental);
  const incidental =
    all.length > objects.length ? [`${plural(all.length - objects.length, 'object')}: only chart labels or checksums`] : [];
  const hasDataLoss = ({ data }: ObjectEffect): number => Number(data === 'deleted' || data === 'at-risk');
  const ordered = objects.toSorted((a, b) => hasDataLoss(b) - hasDataLoss(a));
  const shown = objects.length > MAX_ROWS[action] ? MAX_ROWS[action] - 1 : objects.length;
  const rest = ordered.slice(shown).map(({ object }) => object);
  const texts = [...ordered.slice(0, shown).map(describe), ...(rest.length > 0 ? [firstOf(rest, MAX_NAMES)] : []), ...incidental];
  return texts.map((text) => ({ action, text }));
}

function describe({ object, details, cascades = [] }: ObjectEffect): string {
  const subject = cascades.length > 0 ? `${object}, with ${firstOf(cascades, MAX_NAMES)}` : object;
  return details.length > 0 ? `${subject}: ${details.join('; ')}` : subject;
}

const ACTION_WIDTH = Math.max(...MERGE_ACTIONS.map(({ length }) => length));

/** The sections as lines of text, which are not yet escaped. */
export const mergeLines = ({ heading, rows }: MergeSection): string[] => [
  heading,
  ...rows.map(({ action, text }) => `  ${action.padEnd(ACTION_WIDTH)} ${text}`),
];
