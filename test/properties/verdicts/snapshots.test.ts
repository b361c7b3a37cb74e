/** A snapshot never gives a better verdict than the full dump of the same cluster, whatever a plan edits. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { withEditRecord } from '../../../src/gitops/edits/edit-record.js';
import { collectedResources, configMaps } from '../../../src/input/collect/resources.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { SNAPSHOT_FEATURES } from '../../../src/model/snapshot-features.js';
import { app, drainCommand, json, snapshotOf } from '../../engine/decision/cluster.js';
import { propertyTests, randomIntegers } from '../../property.js';
import { EDITS, manifestsOf } from './edited-objects.js';

const test = suite('snapshots and dumps');
const property = propertyTests(test);

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** An object as the API server sends it after `kubectl apply`, or after `kubectl create`. */
function served(manifest, isApplied: boolean) {
  const annotations = { ...manifest.metadata.annotations, ...(isApplied && { [LAST_APPLIED]: JSON.stringify(manifest) }) };
  const assigned = { uid: 'a', resourceVersion: '274', creationTimestamp: '2026-11-01T00:00:00Z' };
  return { ...manifest, metadata: { ...manifest.metadata, ...assigned, ...(Object.keys(annotations).length > 0 && { annotations }) } };
}

const trimmed = (object) => trimObject(object, [configMaps(), ...collectedResources()].find(({ kind }) => kind === object.kind)!);

const FORMS = {
  dump: (object) => object,
  snapshot: (object) => withEditRecord(trimmed(object), object),
  'earlier snapshot': trimmed,
};

/** The JSON merge patch between two values (RFC 7386). */
function difference(from, to) {
  if ([from, to].some((value) => typeof value !== 'object' || Array.isArray(value))) return to ?? null;
  const keys = Object.keys({ ...from, ...to }).filter((key) => JSON.stringify(from[key]) !== JSON.stringify(to[key]));
  return Object.fromEntries(keys.map((key) => [key, difference(from[key], to[key])]));
}

function randomCase(seed: number) {
  const below = randomIntegers(seed);
  const pick = (items) => items[below(items.length)];
  const kind = pick(['Deployment', 'StatefulSet', 'DaemonSet']);
  const workers = kind === 'DaemonSet' ? [1, 2, 3, 4] : pick([[1], [1, 2]]);
  const objects = manifestsOf(kind, workers.length);
  const target = pick([objects[0], ...objects]);
  const titles: string[] = [];
  function edit(object, count: number): void {
    for (const [title, change] of Array.from({ length: count }, () => pick(Object.entries(EDITS[object.kind])))) {
      titles.push(title);
      change(object);
    }
  }
  // Edits of the live object make the manifest omit or revert something.
  const manifest = structuredClone(target);
  edit(target, below(2));
  titles.push('->');
  edit(manifest, below(3));
  const name = `${target.kind.toLowerCase()}/web`;
  const command = pick([
    'kubectl apply -f a.json',
    'kubectl apply -f a.json',
    'kubectl apply --server-side -f a.json',
    'kubectl replace -f a.json',
    `kubectl -n shop patch ${name} --type merge -p '${JSON.stringify(difference(target, manifest))}'`,
  ]);
  const status = `kubectl -n shop rollout status ${kind.toLowerCase()}/web`;
  const lines = pick([
    [command, status],
    ['kubectl cordon worker-1', command, status, drainCommand('worker-1'), 'kubectl uncordon worker-1'],
  ]);
  const isApplied = below(3) > 0;
  const [{ status: counts }, ...pods] = app('shop/web', workers, { kind, service: false, spec: objects[0].spec.template.spec });
  const live = objects.map((object, index) => ({ ...served(object, isApplied), ...(index === 0 && { status: counts }) }));
  return {
    live,
    pods,
    manifest,
    lines,
    title: [kind, workers.length, target.kind, isApplied ? 'applied' : 'created', ...titles].join(', '),
  };
}

function verdictOf(form: keyof typeof FORMS, { live, pods, manifest, lines }) {
  const cluster = JSON.parse(snapshotOf([live.map(FORMS[form]), pods]));
  const content = form === 'dump' ? { apiVersion: 'v1', kind: 'List', items: cluster.items } : { ...cluster, features: SNAPSHOT_FEATURES };
  const files = {
    'cluster.json': JSON.stringify(content),
    'plan.sh': ['set -e', ...lines, ''].join('\n'),
    'a.json': JSON.stringify(manifest),
  };
  const { verdict, findings } = json(files, 'lint', '--no-mitigations', 'plan.sh', 'cluster.json');
  const reasons = findings.flatMap(({ severity, rule, message }) => (severity === 'info' ? [] : `${rule}: ${message}`));
  return { code: verdict.code, text: [`${form}: ${verdict.code}`, ...reasons].join('\n  ') };
}

property('a snapshot never gives a better verdict than the dump, unless it says that it is incomplete', ({ forSeeds }) =>
  forSeeds({ seed: 11_100, cases: 16, inCi: 5, minChecked: 5 }, (seed, checked) => {
    const given = randomCase(seed);
    const dump = verdictOf('dump', given);
    if (dump.code === 'no-impact-predicted') return;
    for (const form of ['snapshot', 'earlier snapshot'] as const) {
      const { code, text } = verdictOf(form, given);
      const isBetter = code === 'no-impact-predicted' || (code === 'review-first' && dump.code === 'do-not-start');
      assert.not.ok(isBetter, [given.title, ...given.lines, dump.text, text].join('\n'));
    }
    checked();
  }),
);

test.run();
