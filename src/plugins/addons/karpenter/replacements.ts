/**
 * The nodes that drift when a manifest changes: `Hash` in kubernetes-sigs/karpenter `pkg/apis/v1/nodepool.go` and in
 * aws/karpenter-provider-aws `pkg/apis/v1/ec2nodeclass.go`, and "Drift" in the latter's `concepts/disruption.md`.
 */
import { labelOf } from '../../../model/inventory.js';
import { hasContent, isRecord, type Json, listAt, recordAt, textAt, textsAt, valueAt } from '../../../model/values.js';
import type { NodeReplacement, ObjectChange, Provisioner } from '../../../kubernetes/addons/addon.js';
import { driftBudget, failsRequirements, NODE_CLASS, POOL_LABEL, REQUIREMENTS } from './node-pool.js';

const isPool = (object: Json): boolean => object.kind === 'NodePool' && String(object.apiVersion).startsWith('karpenter.sh/');
const isNodeClass = (object: Json): boolean =>
  String(object.kind).endsWith('NodeClass') && String(object.apiVersion).startsWith('karpenter.');

/** The hash takes lists as sets, and ignores empty values. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return value.map(canonical).sort().join();
  if (!isRecord(value)) return value ? JSON.stringify(value) : '';
  return canonical(Object.entries(value).flatMap(([key, item]) => (hasContent(item) ? `${key}:${canonical(item)}` : [])));
}

const DEFAULTS: Json = { expireAfter: '720h' };

function changedFields({ before, after }: ObjectChange, path: string): string[] {
  const [old, now] = [before, after].map((object) => ({ ...DEFAULTS, ...recordAt(object, path) })) as [Json, Json];
  return Object.keys({ ...old, ...now }).flatMap((key) => (canonical(old[key]) === canonical(now[key]) ? [] : `${path}.${key}`));
}

/** Whether each requirement allows all that an earlier one allowed. */
const onlyWidens = ({ before, after }: ObjectChange): boolean =>
  listAt(after, REQUIREMENTS).every((now) =>
    listAt(before, REQUIREMENTS).some(
      (old) =>
        canonical(old) === canonical(now) ||
        (textAt(old, 'key') === textAt(now, 'key') &&
          [old, now].every((one) => textAt(one, 'operator') === 'In') &&
          textsAt(old, 'values').every((value) => textsAt(now, 'values').includes(value))),
    ),
  );

/** Karpenter compares what selector terms resolve to. Only other ids and other pinned aliases are known to resolve to something else. */
function driftsForCertain({ before, after }: ObjectChange, field: string): boolean {
  if (after.kind !== 'EC2NodeClass' || /amiFamily|capacityReservation/.test(field)) return false;
  if (!field.endsWith('SelectorTerms')) return true;
  const pins = [before, after].flatMap((object) => listAt(object, field).map((term) => textAt(term, 'id') ?? textAt(term, 'alias')));
  return pins.every((pin) => pin !== undefined && !pin.endsWith('@latest')) && new Set(pins).size === pins.length;
}

/** A budget in percent allows a different number at each of these sizes. */
const POOL_SIZES = [10_000, 20_000];

export const replacementsAfter: Provisioner['replacementsAfter'] = (change, objects, nodes) => {
  const { after } = change;
  function inPool(pool: Json, fields: readonly string[], isCertain: boolean, requirements?: readonly unknown[]): NodeReplacement[] {
    const name = textAt(pool, 'metadata.name');
    const own = nodes?.filter((node) => labelOf(node, POOL_LABEL) === name);
    const drifted = own?.filter(failsRequirements(requirements)).length;
    const [atOnce, other = atOnce] = (own ? [own.length] : POOL_SIZES).map((size) => driftBudget({ content: pool }, size));
    return drifted === 0
      ? []
      : [{ pool: `NodePool ${name}`, fields, nodes: drifted, atOnce: atOnce === other ? atOnce : undefined, isCertain }];
  }
  if (isPool(after)) {
    const fields = ['metadata', 'spec'].flatMap((part) => changedFields(change, `spec.template.${part}`));
    if (fields.some((field) => field !== REQUIREMENTS)) return inPool(after, fields, true);
    return onlyWidens(change) ? [] : inPool(after, fields, nodes !== undefined, listAt(after, REQUIREMENTS));
  }
  const fields = isNodeClass(after) ? changedFields(change, 'spec').filter((field) => field !== 'spec.ipPrefixCount') : [];
  if (fields.length === 0) return [];
  const [name, isCertain] = [textAt(after, 'metadata.name'), fields.some((field) => driftsForCertain(change, field))];
  const pools = objects().filter((object) => isPool(object) && valueAt(object, NODE_CLASS) === name);
  if (pools.length === 0) return [{ pool: `${String(after.kind)} ${name}`, fields, nodes: undefined, atOnce: undefined, isCertain }];
  return pools.flatMap((pool) => inPool(pool, fields, isCertain));
};
