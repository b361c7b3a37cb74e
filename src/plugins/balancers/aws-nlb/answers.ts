import { isRecord } from '../../../model/values.js';
import { below, type Place } from '../../../model/place.js';
import { type ApiObject, objectsIn } from '../../../input/read/balancers/api-fields.js';
import type { Given } from '../../../input/read/fragment.js';

/** One response of `aws elbv2`. Only the requested list is present. */
export interface Answer {
  readonly place: Place;
  readonly loadBalancers?: readonly ApiObject[];
  readonly listeners?: readonly ApiObject[];
  readonly targetGroups?: readonly ApiObject[];
  readonly health?: readonly ApiObject[];
  readonly attributes?: Attributes;
}

/** An attributes response. It does not name its object, but its keys reveal the object's kind. */
export interface Attributes {
  readonly of: 'loadBalancer' | 'listener' | 'targetGroup';
  readonly values: ReadonlyMap<string, Given<string>>;
  readonly place: Place;
}

/** Each list, with a field that all its items have (Elastic Load Balancing API reference, version 2015-12-01, "Data Types"). */
const LISTS = [
  { key: 'LoadBalancers', as: 'loadBalancers', mark: 'LoadBalancerArn' },
  { key: 'Listeners', as: 'listeners', mark: 'ListenerArn' },
  { key: 'TargetGroups', as: 'targetGroups', mark: 'TargetGroupArn' },
  { key: 'TargetHealthDescriptions', as: 'health', mark: 'Target' },
] as const;
/** The keys that identify each kind of attributes response. The first kind that matches counts. */
const ATTRIBUTE_KEYS = {
  targetGroup:
    /^(?:deregistration_delay|stickiness|target_group_health|target_health_state|preserve_client_ip|proxy_protocol_v2|slow_start|lambda|target_failover|load_balancing\.algorithm)\./,
  listener: /^tcp\.idle_timeout/,
  loadBalancer:
    /^(?:deletion_protection|access_logs|connection_logs|load_balancing\.cross_zone|dns_record|ipv6|zonal_shift|idle_timeout|routing|client_keep_alive|secondary_ips)\b/,
};

/** Recognizes a response as the CLI prints it, or wrapped in `data` as recording tools store it. */
export function responseOf(document: unknown, place: Place): Answer | undefined {
  if (!isRecord(document)) return undefined;
  if (isRecord(document['data'])) return responseOf(document['data'], below(place, 'data'));
  const json: ApiObject = { value: document, place };
  for (const { key, as, mark } of LISTS) {
    if (!Array.isArray(document[key])) continue;
    const items = objectsIn(json, key)!;
    return items.every(({ value }) => Object.hasOwn(value, mark)) ? { place, [as]: items } : undefined;
  }
  const values = new Map<string, Given<string>>();
  for (const { value, place: at } of objectsIn(json, 'Attributes') ?? [])
    if (typeof value['Key'] === 'string' && typeof value['Value'] === 'string')
      values.set(value['Key'], { value: value['Value'], place: below(at, 'Value') });
  const keys = [...values.keys()];
  const of = (Object.keys(ATTRIBUTE_KEYS) as Attributes['of'][]).find((kind) => keys.some((key) => ATTRIBUTE_KEYS[kind].test(key)));
  return of && { place, attributes: { of, values, place } };
}
