/** The effect of a merge, computed in this process. Unlike `merge()` of `repository.ts`, it applies no rules and simulates nothing. */
import { join } from 'node:path';
import { mergeOf, whyUnjudged } from '../../../src/gitops/merge/merge.js';
import { locateSide } from '../../../src/project/changes/load-side.js';
import { prepareDiff } from '../../../src/project/gitops/gitops.js';
import { folderWith } from '../../cli/premortem.js';
import { type Files, node, object, texts } from '../pull-request.js';
import { edited, kustomization, web } from './repository.js';

/** A name without a folder is a file of the Kustomization `apps`. */
const inApps = (files: Files) =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [name.includes('.') ? name : `apps/${name}.yaml`, content]));

export const APPS = 'clusters/prod/apps.yaml';
export const DATA = 'clusters/prod/data.yaml';

/** The cluster of a repository that has exactly these files. */
export function clusterOf(base: Files, changes: Files) {
  const { folder, remove } = folderWith({ ...texts(base, 'base/'), ...texts({ ...base, ...changes }, 'head/') });
  try {
    return prepareDiff(locateSide(join(folder, 'base'), true), locateSide(join(folder, 'head'), true), {}, 'all').change.clusters[0]!;
  } finally {
    remove();
  }
}

export function describeMerge(cluster) {
  const { objects, findings, restarts } = mergeOf(cluster);
  return {
    cluster,
    findings,
    restarts,
    effects: objects,
    lines: objects.map(({ action, object: name, details }) => [`${action} ${name}`, ...details].join('; ')),
    messages: findings.map(({ severity, message }) => `${severity} ${message}`),
    unjudged: () => cluster.changed.flatMap((key) => whyUnjudged(cluster, key) ?? []),
  };
}

export function predict(base: Files, changes: Files) {
  const kept = object('v1', 'ServiceAccount', 'kept', undefined, 'other');
  return describeMerge(clusterOf(inApps({ [APPS]: kustomization('apps'), kept, ...base }), inApps(changes)));
}

/** A snapshot with one node and these objects. */
export const observed = (...items: object[]) => ({
  'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [node('w-1'), ...items] }),
});

export const statefulSet = (fields: object = {}, replicas = 3) => ({ ...web(fields, replicas), kind: 'StatefulSet' });
export const daemonSet = (fields: object = {}) => ({ ...web({ 'spec.replicas': undefined, ...fields }), kind: 'DaemonSet' });
export const named = (name: string, value: object, namespace = 'shop') =>
  edited(value, { 'metadata.name': name, 'metadata.namespace': namespace });
export const clusterScoped = (apiVersion: string, kind: string, name: string, fields: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name },
  ...fields,
});
