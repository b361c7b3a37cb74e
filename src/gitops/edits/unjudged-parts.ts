/** What remains unknown about the edits of one step: the same as in a pull request, and what only a plan leaves open. */
import type { EditOutcome } from '../../input/runbooks/objects/request.js';
import { firstOf } from '../../model/list.js';
import { areaOf } from '../areas/cluster.js';
import { whyPartIsUnjudged, editsOnlyApplication } from '../areas/edits.js';
import type { ClusterChange } from '../clusters.js';
import { whyUnjudged } from '../merge/merge.js';
import { LISTED } from '../merge/outcome.js';
import { shortName } from '../merge/sides.js';
import type { EditedObject } from './object-edits.js';

/** As a step of a plan, a Job, a Pod or a custom resource starts work that is as unknown as that of an unrecognized command. */
const STARTS_WORK = /^(?:Job|Pod|\w+\.\S+) /;
/** The input may not show who uses these. */
const HAS_CLIENTS = /^(?:Service|Ingress|\w*Route|Gateway|CustomResourceDefinition) /;

export function unjudgedParts(change: ClusterChange, edits: readonly EditedObject[]): Pick<EditOutcome, 'unjudged' | 'listed'> {
  const unjudged = new Set(edits.flatMap(({ guesses = [] }) => guesses));
  const listed = new Set<string>();
  const add = (text: string, isOfApplication: boolean): void => void (isOfApplication ? listed : unjudged).add(text);
  for (const { key, after, uncompared = [] } of edits) {
    const reason = change.changed.includes(key) ? (whyUnjudged(change, key) ?? whyPartIsUnjudged(change, key)) : undefined;
    if (reason !== undefined) add(reason, !STARTS_WORK.test(key) && editsOnlyApplication(change, key));
    if (!after && HAS_CLIENTS.test(key)) unjudged.add(`what the clients of ${key} lose`);
    if (uncompared.length > 0)
      add(`${shortName(key)}: ${firstOf(uncompared, LISTED)}, which the snapshot lacks`, areaOf(change, key) === undefined);
  }
  return { unjudged: [...unjudged], listed: [...listed] };
}
