import { requestOf } from '../../../kubernetes/balancers/health-responses.js';
import { acceptsErrors, speaksHttp } from '../../../kubernetes/balancers/monitor-verdict.js';
import { judgesOf, limitingMonitor, reactionTo } from '../../../kubernetes/balancers/monitors.js';
import { balancerTraitsOf, vendorOf } from '../../../kubernetes/balancers/vendors.js';
import type { Inventory, LoadBalancer } from '../../../model/inventory.js';
import { basisOf, placeOf } from '../../../model/place.js';
import { type ApiPath, apiPath, missingPath } from '../facts/api-path.js';
import { relation, type Row, unknownRow } from '../relation.js';

const fields = {
  name: { type: 'string', what: 'its name', fact: 'loadBalancers' },
  vendor: { type: 'string', what: 'the product, such as f5-bigip or haproxy' },
  closesOnMarkDown: { type: 'bool', what: 'whether it closes client connections when it marks their member down' },
  whenDown: { type: 'string', what: 'the product-specific setting behind closesOnMarkDown' },
  byDefault: { type: 'bool', what: 'whether that setting is an implicit product default' },
  passThrough: { type: 'bool', what: 'whether it forwards packets instead of terminating TCP', fact: 'mode' },
  monitored: { type: 'bool', what: 'whether it has a health check', fact: 'monitor' },
  monitorType: { type: 'string', what: 'the health check type: tcp, https, ...', fact: 'monitor/type' },
  detection: {
    type: 'double',
    what: 'maximum seconds to mark an unresponsive member down; unknown without a health check',
    fact: 'monitor',
  },
  refusal: {
    type: 'double',
    what: 'maximum seconds to mark a member down that returns errors; unknown without a health check',
    fact: 'monitor',
  },
  path: { type: 'string', what: 'the HTTP health check path, such as /readyz; empty if none', fact: 'monitor/path' },
  expects: { type: 'string', what: 'the expected health check response (recv); empty if unset' },
  anyStatus: { type: 'bool', what: 'whether the health check accepts an HTTP error response', fact: 'monitor/recv' },
  checksReadyz: { type: 'bool', what: 'whether status 500 from /readyz can mark a member down', fact: 'monitor/path' },
  passive: { type: 'bool', what: 'whether it retries refused connections on another member', fact: 'vendor' },
  hosts: { type: 'list<string>', what: 'the hosts that run the load balancer', fact: 'hosts' },
  members: { type: 'int', what: 'how many members it has', fact: 'members' },
} as const;

export const balancer = relation({
  name: 'balancer',
  what: 'A load balancer in front of kube-apiserver. One row of unknowns if it exists but is not described.',
  example: '!balancer.closesOnMarkDown && balancer.detection > 30.0',
  fields,
  rows({ inventory }) {
    const path = apiPath(inventory);
    if (path.balancers.length > 0) return path.balancers.map(rowOf);
    return path.direct || inventory.nodes.length === 0 ? [] : [undescribed(inventory, path)];
  },
});

function rowOf(given: LoadBalancer): Row<typeof fields> {
  const { closes, field, fact, words } = markDownSetting(given);
  const time = markDownTime(given, 'detection');
  const [traits, { redispatch }] = [balancerTraitsOf(given), vendorOf(given)];
  const monitor = limitingMonitor(given) ?? given.monitor;
  const path = pathOf(monitor);
  return {
    values: {
      name: given.name,
      vendor: given.vendor,
      closesOnMarkDown: closes,
      whenDown: words,
      byDefault: basisOf(given, field) === 'default',
      passThrough: given.mode ? given.mode === 'pass-through' : given.vendor && traits.passThrough,
      monitored: traits.passive ? false : given.monitor === undefined ? (time === undefined ? undefined : true) : given.monitor !== 'none',
      monitorType: monitor === 'none' ? 'none' : monitor?.type,
      detection: time,
      refusal: markDownTime(given, 'refusal'),
      path,
      checksReadyz: path === undefined ? undefined : reactionTo(given, 'readyz-panic') !== undefined,
      expects: typeof monitor === 'object' ? (monitor.recv ?? '') : '',
      anyStatus: anyStatus(given, monitor),
      passive: given.vendor && redispatch !== undefined && (given.redispatch ?? redispatch),
      hosts: given.hosts,
      members: given.members?.length,
    },
    place: placeOf(given, 'name'),
    places: {
      closesOnMarkDown: placeOf(given, field),
      whenDown: placeOf(given, field),
      passThrough: placeOf(given, 'mode'),
      monitored: placeOf(given, 'monitor'),
      monitorType: placeOf(given, 'monitor/type'),
      detection: placeOf(given, 'monitor'),
      refusal: placeOf(given, 'monitor'),
      members: placeOf(given, 'members'),
      path: placeOf(given, 'monitor'),
      checksReadyz: placeOf(given, 'monitor'),
      expects: placeOf(given, 'monitor'),
      anyStatus: placeOf(given, 'monitor'),
      hosts: placeOf(given, 'hosts'),
    },
    facts: { closesOnMarkDown: fact, whenDown: fact },
    of: given.name,
  };
}

/** The path of an HTTP health check, declared or taken from an F5 send string. Empty for other checks. */
function pathOf(monitor: LoadBalancer['monitor']): string | undefined {
  if (monitor === 'none') return '';
  return monitor && (requestOf(monitor)?.target ?? (monitor.type === undefined || speaksHttp(monitor) ? undefined : ''));
}

/** A TCP check has no status. */
function anyStatus(given: LoadBalancer, monitor: LoadBalancer['monitor']): boolean | undefined {
  if (monitor === 'none' || (monitor?.type !== undefined && !speaksHttp(monitor))) return false;
  return given.vendor && monitor !== undefined && acceptsErrors(judgesOf(given), monitor);
}

/** The placeholder row for an API balancer that is missing from the inventory, or whose `fronts` is not set. */
function undescribed(inventory: Inventory, path: ApiPath): Row<typeof fields> {
  const { fact, of, place } = missingPath(inventory, path);
  const { unlisted: _, ...row } = unknownRow(fields, place, fact);
  return of === undefined ? row : { ...row, of };
}

/**
 * Whether a mark-down closes established connections, and the setting that decides it.
 *
 * F5 (K15095): `reset` sends RST to both sides, `reselect` moves the stream, which breaks it, and `drop` forgets the flow, so the client's
 * next packet gets RST. `none` leaves the connection open. HAProxy: `on-marked-down` in the configuration manual. nginx stream never
 * rechecks a connection. LVS and similar products keep a flow on its failed member.
 */
function markDownSetting(given: LoadBalancer): { closes: boolean | undefined; field: string; fact: string; words: string | undefined } {
  const setting = (field: 'serviceDownAction' | 'onMarkedDown' | 'connectionTermination') => {
    const words = given[field]?.toString();
    return { closes: words === undefined ? undefined : words !== 'none' && words !== 'false', field, fact: field, words };
  };
  const settings = [setting('serviceDownAction'), setting('onMarkedDown'), setting('connectionTermination')];
  const { vendor } = given;
  if (vendor === undefined || vendor === 'generic')
    return settings.find(({ closes }) => closes !== undefined) ?? { ...settings[0]!, ...(vendor === undefined && { fact: 'vendor' }) };
  const own = settings.find(({ field }) => field === balancerTraitsOf(given).closes.field);
  return own ?? { closes: false, field: 'vendor', fact: 'vendor', words: vendor };
}

/** The simulation's longest time to mark a member down, in seconds. Undefined where neither the input nor the product sets one. */
function markDownTime(given: LoadBalancer, kind: 'detection' | 'refusal'): number | undefined {
  const [{ monitor }, { hasCheckDefaults }, traits] = [given, vendorOf(given), balancerTraitsOf(given)];
  if (monitor === 'none' || traits.passive) return undefined;
  const hasDefaults = hasCheckDefaults === 'always' || (hasCheckDefaults === 'with-monitor' && monitor !== undefined);
  if (!hasDefaults && monitor?.interval === undefined && monitor?.timeout === undefined) return undefined;
  const time = (kind === 'refusal' && reactionTo(given, 'shutting-down')?.time) || traits[kind];
  return time && time.most / 1000;
}
