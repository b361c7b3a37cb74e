/** Reads what a snapshot of `premortem collect` holds besides its objects. The format is described in docs/reference/snapshots.md. */
import type { Finding } from '../../../model/finding.js';
import { token } from '../../../model/place.js';
import { hasFeature, SNAPSHOT_FEATURES } from '../../../model/snapshot-features.js';
import { identified } from '../../../model/wording.js';
import { problem } from '../explain/problem.js';
import type { Fragment } from '../fragment.js';
import { evidence } from '../../../model/remarks.js';
import { API_VERSION } from '../native/kind.js';
import { child, children, type Cursor, placeAt, texts } from '../../../model/cursor.js';
import { isRecord, type Json, omit, recordAt } from '../../../model/values.js';
import type { Draft } from './draft.js';
import { HELM_SOURCE, readHelmReleases } from './helm-releases.js';
import { kubeletOf } from './kubelet-config.js';
import { factsDroppedFrom } from './pod-facts.js';
import { isGraphSource, NAME_SOURCES, readGraphSources } from './snapshot-sources.js';
import { readVersion } from './version.js';
import { listableKinds } from './kinds.js';

export const SNAPSHOT_KIND = 'ClusterSnapshot';

const COMPLETE = ['collected', 'empty', 'not-served'] as const;
const INCOMPLETE = ['forbidden', 'failed', 'partial', 'skipped'] as const;
/** The outcome of one request. */
export type SourceStatus = (typeof COMPLETE | typeof INCOMPLETE)[number];

/** Sources that many clusters do not expose. Rules that need them report the missing fact themselves. */
const SUPPLEMENTARY = new Set(['metrics', 'kubelets', HELM_SOURCE, ...Object.values(NAME_SOURCES)]);

const BUDGET_SOURCE = 'poddisruptionbudgets.policy';

export const isSnapshot = (document: unknown): document is Json =>
  isRecord(document) && document.kind === SNAPSHOT_KIND && document.apiVersion === API_VERSION;

export function snapshotErrors(snapshot: Cursor): Finding[] {
  const { collectedAt, sources, items } = snapshot.value;
  const error = (path: string, expected: string): Finding =>
    problem(
      'input/schema',
      placeAt(snapshot, path),
      identified(`invalid snapshot: expected ${expected}; run premortem collect again`, 'invalid-snapshot', expected),
      'invalid',
    );
  if (typeof collectedAt !== 'string' || Number.isNaN(Date.parse(collectedAt))) return [error('collectedAt', 'a time in collectedAt')];
  if (!Array.isArray(items)) return [error('items', 'a list of items')];
  if (!isRecord(sources)) return [error('sources', 'a mapping of sources')];
  const statuses = [...COMPLETE, ...INCOMPLETE];
  return Object.keys(sources)
    .filter((name) => !statuses.some((status) => status === sources[name]))
    .map((name) => error(`sources/${token(name)}`, `one of ${statuses.join(', ')}`));
}

/** Completes the draft of a valid snapshot's objects. Returns the facts that objects cannot state: empty lists and requested APIs. */
export function readSnapshot(snapshot: Cursor, draft: Draft): Partial<Fragment> {
  const sources = child(snapshot, 'sources')!;
  if (isRecord(snapshot.value.serverVersion)) readVersion(snapshot, draft);
  draft.heard = [draft.heard, String(snapshot.value.collectedAt)].reduce((a, b) => (Date.parse(a) > Date.parse(b) ? a : b));
  readKubelets(snapshot, draft);
  forgetDroppedFacts(snapshot, draft);
  reportIncomplete(sources, draft);
  draft.listsBudgets = COMPLETE.some((status) => status === sources.value[BUDGET_SOURCE]) || draft.budgets.length > 0;
  // A list that the snapshot could not read has a doubt of its own.
  draft.canShowBudgets = sources.value[BUDGET_SOURCE] !== undefined;
  const statuses = { ...recordAt(snapshot.value, 'health.sources'), ...sources.value };
  const lists = Map.groupBy(listableKinds(), ({ list }) => list);
  const empty = [...lists].filter(([list, kinds]) => list && kinds.every(({ name }) => sources.value[name] === 'empty'));
  return {
    ...readGraphSources(snapshot, sources, draft),
    ...readHelmReleases(snapshot, draft),
    lacksFeatures: SNAPSHOT_FEATURES.filter((feature) => !hasFeature(snapshot.value, feature)),
    emptySources: Object.keys(statuses).filter((name) => statuses[name] === 'empty' || statuses[name] === 'not-served'),
    ...Object.fromEntries(empty.map(([list]) => [list, []])),
    ...(Array.isArray(snapshot.value.requestedApis) && { requestedApis: texts(snapshot, 'requestedApis') }),
  };
}

/** A field that an earlier `collect` dropped is unknown, and not absent. */
function forgetDroppedFacts(snapshot: Cursor, { pods, workloads, revisions }: Draft): void {
  const dropped = factsDroppedFrom(snapshot.value);
  if (dropped.length === 0) return;
  for (const [index, pod] of pods.entries()) pods[index] = omit(pod, dropped);
  for (const [index, workload] of workloads.entries()) workloads[index] = omit(workload, dropped);
  if (dropped.includes('admission')) revisions.length = 0;
}

function readKubelets(snapshot: Cursor, draft: Draft): void {
  const indexes = new Map(draft.nodes.map(({ name }, index) => [name, index]));
  for (const group of children(snapshot, 'kubelets')) {
    const config = child(group, 'config');
    if (!config) continue;
    const kubelet = kubeletOf(config);
    const place = placeAt(config);
    for (const index of texts(group, 'nodes').flatMap((name) => indexes.get(name) ?? [])) {
      const node = draft.nodes[index]!;
      draft.nodes[index] = { ...node, kubelet, at: { ...node.at, fields: { ...node.at.fields, kubelet: place } } };
    }
  }
  // kubeadm's ConfigMap only stands in for kubelets that did not respond.
  if (draft.nodes.length > 0 && draft.nodes.every(({ kubelet }) => kubelet)) draft.once.kubelet = [];
}

function reportIncomplete(sources: Cursor, draft: Draft): void {
  for (const [name, value] of Object.entries(sources.value)) {
    const status = INCOMPLETE.find((candidate) => candidate === value);
    if (status === undefined || (SUPPLEMENTARY.has(name) && status !== 'partial')) continue;
    const isMinor = SUPPLEMENTARY.has(name) || isGraphSource(name);
    draft.remarks.add({
      rule: 'input/unknown',
      severity: isMinor ? 'info' : 'warning',
      ...(isMinor ? { irrelevant: 'the source is optional, and its facts stay unknown' } : { doubt: {} }),
      key: `snapshot ${status} ${isGraphSource(name)}`,
      subject: name,
      message: identified(
        `the snapshot is missing ${name} (${status}): risks that depend on them are not checked`,
        'missing-source',
        name,
        status,
      ),
      many: (count, names) =>
        identified(
          `the snapshot is missing ${count} sources (${status}: ${names}): risks that depend on them are not checked`,
          'missing-sources',
          count,
          status,
          names,
        ),
      evidence: [evidence(placeAt(sources, token(name)), 'unknown, not empty')],
      remediation: `${status === 'forbidden' ? 'grant the role in docs/reference/snapshots.md and ' : ''}run premortem collect again`,
    });
  }
}
