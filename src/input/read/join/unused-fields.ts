import { balancerVendors } from '../../../kubernetes/balancers/vendors.js';
import { lazy } from '../../../model/memoize.js';
import { isRecord } from '../../../model/values.js';
import type { LoadBalancer } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { Unsimulated } from '../balancers/unsimulated.js';

const fieldsByVendor = lazy(() => new Map(balancerVendors().map(({ name, fields }) => [name, fields.split(/\s+/)])));
const allVendorFields = lazy(() => [...new Set([...fieldsByVendor().values()].flat())]);
const vendorsUsing = (field: string): string[] =>
  [...fieldsByVendor()].flatMap(([vendor, fields]) => (fields.includes(field) ? vendor : []));

const valueAt = (balancer: LoadBalancer, field: string): unknown =>
  field.split('/').reduce<unknown>((value, key) => (isRecord(value) ? value[key] : undefined), balancer);

/** Fields that the schema accepts but the model of this balancer's vendor does not use. */
export function unusedFields(balancer: LoadBalancer): Unsimulated[] {
  const { vendor = 'generic', members = [] } = balancer;
  const unused = allVendorFields().filter(
    (field) => !fieldsByVendor().get(vendor)!.includes(field) && valueAt(balancer, field) !== undefined,
  );
  const overriding = members.filter(({ serviceDownAction: action }) => action !== undefined && action !== balancer.serviceDownAction);
  return [
    ...unused.map((field) => ({
      setting: field.replace('/', '.'),
      effect: `the vendor is ${vendor}, and this field applies to ${vendorsUsing(field).join(', ')}`,
      place: placeOf(balancer, field),
    })),
    ...overriding.map((member) => ({
      setting: "a member's serviceDownAction",
      effect: "the balancer's action is used for all members",
      place: placeOf(member, 'serviceDownAction'),
    })),
  ];
}
