/** Writes one pool with its monitors in each of F5's formats. */
import type { Files } from './balancer-fixtures.js';

export interface Probe {
  readonly type: string;
  readonly timeout?: number;
  readonly send?: string;
  readonly recv?: string;
  readonly recvDisable?: string;
  readonly reverse?: boolean;
}

/** `order` lists the pool's monitors by index, and `own` is the monitor of the first member. */
export interface Probed {
  readonly monitors: readonly Probe[];
  readonly order?: readonly number[];
  readonly least?: number;
  readonly own?: number;
}

const ADDRESSES = [1, 2, 3].map((n) => `192.0.2.${n}`);
const namesOf = ({ monitors, order }: Probed): string[] => (order ?? [...monitors.keys()]).map((index) => `m${index}`);
const ruleOf = (pool: Probed): string => (pool.least ? `min ${pool.least} of { ${namesOf(pool).join(' ')} }` : namesOf(pool).join(' and '));
const ownOf = ({ own }: Probed, index: number): string | undefined => (index === 0 && own !== undefined ? `m${own}` : undefined);

function tmsh(pool: Probed): Files {
  const monitors = pool.monitors.map(({ type, recvDisable, reverse, ...rest }, index) => {
    const fields = Object.entries({ ...rest, 'recv-disable': recvDisable, reverse: reverse && 'enabled' });
    return `ltm monitor ${type} m${index} {\n${fields.map(([key, value]) => (value ? ` ${key} ${JSON.stringify(value)}\n` : '')).join('')}}\n`;
  });
  const members = ADDRESSES.map((address, index) => ` ${address}:6443 { monitor ${ownOf(pool, index) ?? 'default'} }\n`).join('');
  return {
    'bigip.conf': `${monitors.join('')}ltm pool api {\n members {\n${members} }\n monitor ${ruleOf(pool)}\n service-down-action reset\n}\n`,
  };
}

function icontrol(pool: Probed): Files {
  const monitors = pool.monitors.map(({ type, reverse, ...rest }, index) => ({
    kind: `tm:ltm:monitor:${type}:${type}state`,
    name: `m${index}`,
    interval: 5,
    reverse: reverse ? 'enabled' : 'disabled',
    ...rest,
  }));
  const members = ADDRESSES.map((address, index) => ({ name: `${address}:6443`, monitor: ownOf(pool, index) ?? 'default' }));
  return {
    'rest.json': [...monitors, { kind: 'tm:ltm:pool:poolstate', name: 'api', monitor: ruleOf(pool), serviceDownAction: 'reset', members }],
  };
}

function as3(pool: Probed): Files {
  const monitors = pool.monitors.map(({ type, recv, recvDisable, ...rest }, index) => [
    `m${index}`,
    { class: 'Monitor', monitorType: type, receive: recv, receiveDown: recvDisable, ...rest },
  ]);
  const members = ADDRESSES.map((address, index) => {
    const use = ownOf(pool, index);
    return { servicePort: 6443, serverAddresses: [address], monitors: use && [{ use }] };
  });
  const api = {
    class: 'Pool',
    members,
    serviceDownAction: 'reset',
    monitors: namesOf(pool).map((use) => ({ use })),
    minimumMonitors: pool.least ?? 'all',
  };
  return { 'as3.json': { class: 'Application', api, ...Object.fromEntries(monitors) } };
}

export const FORMATS = { tmsh, icontrol, as3 };
