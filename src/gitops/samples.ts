/** What a change means for the Applications that were rendered with sample parameters. */
import { firstOf } from '../model/list.js';
import { deploysInfrastructure } from './areas/cluster.js';
import type { RepositoryChange } from './change.js';
import { shortName } from './merge/sides.js';
import type { Rendering } from './render/context.js';
import type { Unjudged } from './unjudged.js';

const NAMED = 3;

const samplesIn = ({ head }: RepositoryChange): Rendering[] =>
  head.deployments.renderings.filter(({ deployer }) => deployer.object?.sample);

const changesObjects = ({ clusters }: RepositoryChange, { owner }: Rendering): boolean =>
  clusters.some(({ changed, base, head }) => changed.some((key) => (head.get(key) ?? base.get(key))!.owners.includes(owner)));

/** The edits of a chart that only other parameters would show, and those of a part on which a cluster relies. */
export function unjudgedBySamples(change: RepositoryChange): Unjudged[] {
  return samplesIn(change).flatMap((sample) => {
    const edited = [sample.deployer.place.file, ...sample.context.used, ...sample.context.readable].filter((file) =>
      change.changedFiles.has(file),
    );
    if (edited.length === 0) return [];
    const isInfrastructure = change.clusters.some((cluster) => deploysInfrastructure(cluster, sample.owner));
    if (isInfrastructure) return edited.map((file) => ({ file, reason: 'it was rendered only with sample parameters' }));
    if (changesObjects(change, sample) || sample.context.charts.length === 0) return [];
    const shaping = edited.filter((file) => /(?:^|\/)(?:templates\/|[^/]*values[^/]*\.ya?ml$)/.test(file));
    return shaping.map((file) => ({ file, reason: 'it has no effect with sample parameters, but may have one with others' }));
  });
}

export function sampleRemarks(change: RepositoryChange): string[] {
  const changed = samplesIn(change).filter((sample) => changesObjects(change, sample));
  const sets = [...new Set(changed.map(({ deployer }) => shortName(deployer.object!.delivery.deployer.id)))];
  if (sets.length === 0) return [];
  return [`The Applications of ${firstOf(sets, NAMED)} are not known, so the template was rendered once, with sample parameters.`];
}
