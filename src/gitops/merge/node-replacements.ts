/** The nodes that a provisioner replaces because of a changed object. */
import { PROVISIONERS } from '../../kubernetes/addons/installations.js';
import { uniqueBy } from '../../model/group-by.js';
import { firstOf } from '../../model/list.js';
import type { ObjectEffect } from '../../model/merge.js';
import type { Json } from '../../model/values.js';
import { plural } from '../../report/text/phrases.js';
import type { ClusterChange } from '../clusters.js';
import { kindOf, nameOf } from '../../read/desired-object.js';
import { LISTED, type Outcome } from './outcome.js';

export function nodeReplacements({ base, head, snapshot }: ClusterChange, key: string): Outcome[] {
  const [old, now] = [base.get(key), head.get(key)];
  if (!old || !now || now.delivery.update === 'never') return [];
  const objects = (): Json[] =>
    uniqueBy([...head.values(), ...(snapshot?.objects ?? [])], (one) => `${kindOf(one)} ${nameOf(one)}`).map(({ value }) => value);
  const replacements = PROVISIONERS.flatMap(({ replacementsAfter }) =>
    replacementsAfter({ before: old.value, after: now.value }, objects, snapshot?.inventory.nodes),
  );
  return replacements.map(({ pool, fields, nodes, atOnce, isCertain }) => {
    const subject = nodes === undefined ? 'its nodes' : plural(nodes, 'node');
    const cause = `${subject} ${isCertain ? 'will' : 'may'} drift, because ${kindOf(now)} ${nameOf(now)} changes ${firstOf(fields, LISTED)}`;
    const pace = atOnce === undefined ? [] : [atOnce === 0 ? 'its disruption budget allows no replacement' : `${atOnce} at a time`];
    const effect: ObjectEffect = { action: atOnce === 0 ? 'skip' : 'replace', object: `Nodes of ${pool}`, details: [cause, ...pace] };
    return { effect: isCertain || atOnce === 0 ? effect : { ...effect, uncertain: true }, findings: [] };
  });
}
