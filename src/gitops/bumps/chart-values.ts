/** Kubernetes versions among the values of charts that could not be rendered, such as those that wrap Cluster API. */
import { parseVersion } from '../../kubernetes/versions.js';
import { recordOf } from '../../model/values.js';
import type { RepositoryChange } from '../change.js';
import type { InstalledChart } from '../delivery.js';
import { changedFields, childrenOf, fieldText } from '../desired/changed-fields.js';
import { type Bump, editedVersion, withoutPrefix } from './find.js';

/** Not `kubeVersion`, with which many charts only choose the API versions of their templates. */
const VERSION_FIELD = /(?:^|\.)(?:kubernetes|k8s)[-_.]?version$/i;
const POOL_FIELD = /node_?(?:group|pool)|worker|machine_?(?:deployment|pool)/i;

export const NOT_RENDERED = { notSimulated: 'the chart was not rendered' };

const allValues = ({ values, wrapped }: InstalledChart): Record<string, unknown> => ({
  ...recordOf(values),
  ...Object.fromEntries(wrapped.map((chart) => [chart.key, chart.values])),
});

function changedVersions(old: InstalledChart, now: InstalledChart): { field: string; previous: string; version: string }[] {
  const sides = [allValues(old), allValues(now)] as const;
  return changedFields(...sides).flatMap((path) => {
    const field = fieldText(path);
    // YAML reads an unquoted 1.30 as 1.3.
    const [previous = '', version = ''] = sides.map((values) =>
      String(path.reduce<unknown>((value, key) => childrenOf(value)?.get(key), values)).replace(/^1\.\d$/, '$&0'),
    );
    const isVersion = VERSION_FIELD.test(field) && [previous, version].every((text) => parseVersion(text)?.major === 1);
    return isVersion && withoutPrefix(previous) !== withoutPrefix(version) ? { field, previous, version } : [];
  });
}

export const chartBumps = (change: RepositoryChange): Bump[] =>
  change.clusters.flatMap((cluster) =>
    [...cluster.deployers.head.values()].flatMap(({ id, rendering, charts, place }) =>
      (rendering === 'partial' ? charts : []).flatMap((now) => {
        const old = cluster.deployers.base.get(id)?.charts.find(({ chart, name }) => chart === now.chart && name === now.name);
        return (old ? changedVersions(old, now) : []).map(
          (found): Bump => ({
            ...found,
            tool: 'Helm',
            subject: `Release ${now.namespace}/${now.name} (${found.field})`,
            scope: POOL_FIELD.test(found.field) ? 'nodes' : 'cluster',
            isInferred: true,
            cluster: now.name,
            clusterName: cluster.name,
            deployed: { cluster, key: id },
            place:
              editedVersion(
                change,
                now.valuesFiles.filter((file) => change.head.tree.text(file) !== undefined),
                found.version,
              ) ?? place,
            imagePlace: undefined,
            newImage: undefined,
            snapshot: undefined,
            onNodes: { action: 'replace', text: 'the chart was not rendered, so the nodes and the pace are unknown' },
            rollout: () => NOT_RENDERED,
          }),
        );
      }),
    ),
  );
