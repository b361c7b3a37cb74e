/** The entries under `tolerate` of a configuration. */
import type { ConfigDocument } from '../../generated/documents.js';
import { isSelectorString } from '../../kubernetes/selector.js';
import type { Finding } from '../../model/finding.js';
import { type Toleration, parseDowntime, POD_DATA } from '../../model/toleration.js';
import { definedFields } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import { problem } from './explain/problem.js';

/** `pointer` is that of the configuration, or of one of its `overrides`. */
export const tolerationsIn = ({ tolerate = [] }: Pick<ConfigDocument, 'tolerate'>, file: string, pointer: string): Toleration[] =>
  tolerate.map(({ namespaces, selector, workloads, downtime, dataLoss, reason, until }, index) => ({
    by: 'toleration',
    ...definedFields({ namespaces, selector, workloads }),
    ...(downtime !== undefined && { downtime: parseDowntime(downtime)! }),
    ...(dataLoss && (dataLoss === 'ephemeral' ? POD_DATA : { dataLoss: true })),
    reason,
    ...(until !== undefined && { until }),
    place: { file, pointer: `${pointer}/tolerate/${index}` },
  }));

/** Those of a whole file. One under `overrides` has the `paths` that it is limited to. */
export const allTolerationsIn = (config: ConfigDocument, file: string): Toleration[] => [
  ...tolerationsIn(config, file, '/0'),
  ...(config.overrides ?? []).flatMap((override, index) =>
    tolerationsIn(override, file, `/0/overrides/${index}`).map((one) => ({ ...one, paths: [override.paths].flat() })),
  ),
];

/** What the schema cannot check. A malformed selector would otherwise match every pod. */
export function tolerationProblems({ selector, downtime, dataLoss, place }: Toleration): Finding[] {
  if (selector !== undefined && !isSelectorString(selector)) {
    const message = identified('selector must be a label selector such as tier=batch', 'toleration/selector');
    return [problem('input/schema', { ...place!, pointer: `${place!.pointer}/selector` }, message, 'not a selector')];
  }
  const message = identified('this entry tolerates nothing: set downtime, or dataLoss: true', 'toleration/empty');
  return downtime === undefined && !dataLoss ? [problem('input/schema', place!, message, 'needs downtime or dataLoss')] : [];
}
