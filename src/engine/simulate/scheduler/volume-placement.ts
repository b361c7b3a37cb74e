import { NEGLIGIBLE_PROBABILITY, probabilityAllInBatch } from '../drain/upcoming-batches.js';
import type { WorkloadFacts } from '../workload/facts.js';
import type { RunContext } from '../workload/run-context.js';
import { constraintsKey } from './static-filters.js';
import { type VolumeLocation, volumeLocationsOf } from './volume-locations.js';
import { hasLocalVolume } from './volumes.js';
import { OPTION_PLACEHOLDER } from '../engine/questions.js';

/**
 * A host for each unlisted pod with a node-bound or zonal volume; undefined for a node that the plan does not affect. Each location is a
 * scenario. Replicas are spread over nodes and zones
 * (https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#internal-default-constraints).
 */
export function placeVolumeBoundPods(
  { inventory, population: { steps }, choices, assume }: RunContext,
  facts: WorkloadFacts,
): readonly (string | undefined)[] {
  const { disrupted, unaffected } = volumeLocationsOf(inventory, steps, facts);
  const count = facts.pods.length;
  const unplaced = Array.from({ length: count }, () => undefined);
  if (disrupted.length === 0) return unplaced;
  // Workloads with the same options share an uncertainty.
  const profile = `${count} pods ${hasLocalVolume(facts) ? 'on nodes' : 'in zones'} ${facts.spreading ?? ''} ${constraintsKey(facts)}`;
  const uncertainty = { kind: 'fact', place: facts.place, collect: 'kubectl get pods -A -o wide' } as const;
  const sizes = disrupted.map(({ size }) => size);
  const all = sizes.reduce((sum, size) => sum + size, unaffected);
  const mayBeUnaffected = unaffected > 0 && (facts.spreading !== 'required' || unaffected >= count);
  const options = [...disrupted.map(nameOf), ...(mayBeUnaffected ? ['nodes that the plan does not affect'] : [])];
  const index =
    options.length === 1
      ? 0
      : choices.pick({
          ...uncertainty,
          key: `home of ${profile}`,
          options,
          // A disrupted location is likely once at least one pod is there with a probability of 50%.
          likely: mayBeUnaffected && (all - unaffected) * count * 2 < all ? disrupted.length : sizes.indexOf(Math.max(...sizes)),
          what: 'which nodes run the pods whose volumes cannot move',
          clause: `the pods whose volumes cannot move run on ${OPTION_PLACEHOLDER}`,
        });
  const location = disrupted[index];
  if (!location) return unplaced;
  if (location.size > count)
    assume({
      fact: `which of the ${location.size} nodes of ${location.by} run pods of ${facts.label}`,
      assumed: 'the first node',
      why: 'the pods are not listed; on another node, the same happens when the plan reaches it',
      place: facts.place,
    });
  const sharesBatch =
    count > 1 &&
    location.largestBatch > 1 &&
    probabilityAllInBatch(count, location.largestBatch, location.size) >= NEGLIGIBLE_PROBABILITY &&
    choices.pick({
      ...uncertainty,
      key: `turns of ${profile}`,
      options: ['they are not', 'they are'],
      likely: 0,
      what: 'whether pods whose volumes cannot move are on nodes in the same batch',
      clauses: [
        'pods whose volumes cannot move are not on nodes in the same batch',
        'pods whose volumes cannot move are on nodes in the same batch',
      ],
    }) === 1;
  const own = sharesBatch ? location.batches.toSorted((one, other) => other.length - one.length).flat() : interleaved(location);
  const others = disrupted.filter((other) => other !== location).map(interleaved);
  const elsewhere = unplaced.slice(0, unaffected);
  // With zonal volumes, the other replicas are in other zones. With local volumes, they fill the same location first.
  const hosts =
    location.zone === undefined || sharesBatch
      ? [...own, ...elsewhere, ...others.flat()]
      : [own[0], ...others.map(([first]) => first), ...elsewhere, ...own.slice(1)];
  return unplaced.map((_, pod) => hosts[pod % hosts.length]);
}

const nameOf = ({ by, zone }: VolumeLocation): string => `nodes that ${by} disrupts${zone === undefined ? '' : ` in zone ${zone}`}`;

/** The first node of each batch, then the second of each, and so on. */
const interleaved = ({ batches }: VolumeLocation): readonly string[] =>
  Array.from({ length: Math.max(...batches.map(({ length }) => length)) }, (_, row) => batches.flatMap((names) => names[row] ?? [])).flat();
