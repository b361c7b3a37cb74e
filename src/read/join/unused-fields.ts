import { isRecord } from '../../model/values.js';
import type { LoadBalancer } from '../../model/inventory.js';
import { placeOf } from '../../model/place.js';
import type { Unsimulated } from '../../balancers/unsimulated.js';

type Vendor = NonNullable<LoadBalancer['vendor']>;

const CHECK = ['monitor/interval', 'monitor/timeout'];
const COUNTED_CHECK = [...CHECK, 'monitor/fall', 'monitor/rise'];
const IPVS = [...COUNTED_CHECK, 'expireNodestConn', 'connectionTermination'];
const CLOUD = [...COUNTED_CHECK, 'connectionTermination', 'tcp/idleTimeout'];
const TCP = ['tcp/idleTimeout', 'tcp/keepAliveInterval', 'tcp/keepAlivesRefreshIdle'];

/** The vendor-specific inventory fields that each model in simulate/balancer uses. */
const USED: Readonly<Record<Vendor, readonly string[]>> = {
  'f5-bigip': [
    ...CHECK,
    ...TCP,
    'serviceDownAction',
    'monitor/timeUntilUp',
    'tcp/resetOnTimeout',
    'tcp/maxRetransmissions',
    'tcp/looseInitialization',
  ],
  haproxy: [
    ...COUNTED_CHECK,
    ...['client', 'server', 'tunnel', 'connect', 'check', 'user'].map((name) => `timeouts/${name}`),
    'monitor/fastinter',
    'monitor/downinter',
    'onMarkedDown',
    'srvtcpka',
    'srvtcpkaIdle',
    'srvtcpkaIntvl',
    'srvtcpkaCnt',
    'retries',
    'redispatch',
  ],
  nginx: ['timeouts/connect', 'timeouts/proxy', 'timeouts/retry', 'retries', 'passive', 'proxySocketKeepalive', 'redispatch'],
  keepalived: IPVS,
  ipvs: IPVS,
  'kube-vip': [...IPVS, 'lbEnable'],
  'aws-nlb': [...CLOUD, 'drainingInterval', 'deregistrationTermination', 'deregistrationDelay'],
  'azure-lb': [...CLOUD, 'tcpReset'],
  generic: [...COUNTED_CHECK, ...TCP, 'monitor/timeUntilUp', 'serviceDownAction', 'onMarkedDown', 'connectionTermination'],
};
const VENDORS = Object.keys(USED) as Vendor[];
const FIELDS = [...new Set(Object.values(USED).flat())];

const valueAt = (balancer: LoadBalancer, field: string): unknown =>
  field.split('/').reduce<unknown>((value, key) => (isRecord(value) ? value[key] : undefined), balancer);

/** Fields that the schema accepts but the model of this balancer's vendor does not use. */
export function unusedFields(balancer: LoadBalancer): Unsimulated[] {
  const { vendor = 'generic', members = [] } = balancer;
  const unused = FIELDS.filter((field) => !USED[vendor].includes(field) && valueAt(balancer, field) !== undefined);
  const overriding = members.filter(({ serviceDownAction: action }) => action !== undefined && action !== balancer.serviceDownAction);
  return [
    ...unused.map((field) => ({
      setting: field.replace('/', '.'),
      effect: `the vendor is ${vendor}, and this field applies to ${VENDORS.filter((other) => USED[other].includes(field)).join(', ')}`,
      place: placeOf(balancer, field),
    })),
    ...overriding.map((member) => ({
      setting: "a member's serviceDownAction",
      effect: "the balancer's action is used for all members",
      place: placeOf(member, 'serviceDownAction'),
    })),
  ];
}
