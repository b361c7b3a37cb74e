import type { VariedFact } from '../../../model/timeline.js';
import type { Exploration } from '../explore/explore.js';

/** The unknowns and the values that were simulated: the API server of each node, then facts, then durations. */
export function describeVariedFacts({ uncertainties, likely }: Exploration, backendsKnown: boolean): VariedFact[] {
  const backends = [...likely.shares.keys()];
  const asked = [...uncertainties.values()];
  return [
    ...(backends.length > 1 && !backendsKnown
      ? [{ what: 'which API server each node is connected to', values: backends, kind: 'assignment' as const }]
      : []),
    ...(['fact', 'timing'] as const).flatMap((kind) =>
      asked.filter((uncertainty) => uncertainty.kind === kind).map(({ what, options }) => ({ what, values: options, kind })),
    ),
  ];
}
