import { placeOf } from '../../../model/place.js';
import { isRecord } from '../../../model/values.js';
import { formatDuration, range } from '../../../model/duration.js';
import type { LoadBalancer } from '../../../model/inventory.js';
import type { PodBalancer } from '../../../input/read/balancers/reading.js';
import { electionTime, LEASE } from './vendor.js';
import { parseVersion, reachesVersion, type Version } from '../../../kubernetes/versions.js';
import { draft, known, origin, take } from '../../../input/read/draft.js';
import type { Given } from '../../../input/read/fragment.js';
import type { Remarks } from '../../../model/remarks.js';
import { type Cursor, placeAt, text } from '../../../model/cursor.js';
import { imageOf } from '../../../input/read/kubectl/image.js';
import { unsimulatedField, warnUnsimulated, type WithUnsimulated } from '../../../input/read/balancers/unsimulated.js';
import { collectedSettings, isOn, type Settings, settingsOf, unrecognizedOf } from './settings.js';
import { IGNORED_SERVICES, serviceLeaseOf } from './services.js';

const IMAGE = /(?:^|[/-])kube-vip(?:-iptables)?(?:[:@]|$)/;
const ROUTED_MODES = ['bgp_enable', 'vip_routingtable', 'vip_wireguard'] as const;

type Instance = WithUnsimulated<LoadBalancer>;

const longestFailover = ({ failover }: Instance): number => range(failover)?.most ?? Number.MAX_SAFE_INTEGER;

/**
 * One balancer per virtual IP from kube-vip's pods and manifests, with the settings of the slowest. Its members are the nodes of its
 * pods; a manifest names no node and is assumed to run on the whole control plane.
 */
function joinKubeVip(instances: readonly Instance[], controlPlane: ReadonlySet<string>): Instance[] {
  const addresses = [...new Set(instances.map(({ address }) => address))];
  return addresses.map((address) => {
    const group = instances.filter((instance) => instance.address === address);
    const slowest = group.toSorted((a, b) => longestFailover(b) - longestFailover(a))[0]!;
    const running = new Set(group.flatMap(({ members = [] }) => members.map(({ node }) => node)));
    const hosts = [...controlPlane].filter((node) => running.has(node));
    // With lb_enable, IPVS also forwards to API servers on nodes without kube-vip.
    const members = hosts.length === 0 || slowest.lbEnable ? [...controlPlane] : hosts;
    return {
      ...slowest,
      name: addresses.length > 1 && address !== undefined ? `kube-vip ${address}` : 'kube-vip',
      members: members.map((node) => ({ node, at: placeOf(slowest) })),
      ...(hosts.length > 0 && hosts.length < members.length && { hosts }),
      ...unsimulatedField(group.flatMap(({ unsimulated }) => unsimulated ?? [])),
    };
  });
}

export const pods: PodBalancer = {
  vendor: 'kube-vip',
  read(spec, { loadBalancers, remarks }) {
    const balancer = kubeVipOf(spec, remarks);
    if (balancer) loadBalancers.push(balancer);
  },
  mayFrontApi(spec) {
    const container = containerOf(spec);
    if (!container) return false;
    const { settings, unknown } = settingsOf(container);
    return settings.cp_enable ? isOn(settings.cp_enable) : unknown.length > 0;
  },
  addressLease(spec) {
    const container = containerOf(spec);
    return container && serviceLeaseOf(container, defaultTimers(versionOf(container)).renew);
  },
  requests: [IGNORED_SERVICES],
  join: joinKubeVip,
  containerSettings: (container, image) => (/(?:^|-)kube-vip(?:-iptables)?$/.test(image) ? collectedSettings(container) : undefined),
};

/** The API load balancer that a pod spec runs, if it is kube-vip in control-plane mode. */
function kubeVipOf(spec: Cursor, remarks: Remarks): WithUnsimulated<LoadBalancer> | undefined {
  const container = containerOf(spec);
  if (!container) return undefined;
  const { settings, unknown } = settingsOf(container);
  if (!isOn(settings.cp_enable)) {
    if (!settings.cp_enable) warnUnsimulated('kube-vip', unknown, remarks);
    return undefined;
  }
  const routed = ROUTED_MODES.filter((name) => isOn(settings[name])).map((setting) => ({
    setting,
    effect: 'failover is treated as a leader election in ARP mode',
    place: settings[setting]!.place,
  }));
  const to = draft(placeAt(container, 'image'));
  const node = text(spec, 'nodeName');
  const fields = known<Partial<LoadBalancer>>({
    address: take(to, 'address', settings.address ?? settings.vip_address),
    port: take(to, 'port', settings.port, Number),
    lbEnable: take(to, 'lbEnable', settings.lb_enable, () => isOn(settings.lb_enable)),
    failover: take(to, 'failover', failoverOf(container, settings)),
    members: node === undefined ? undefined : [{ node, at: placeAt(spec, 'nodeName') }],
  });
  return {
    name: 'kube-vip',
    vendor: 'kube-vip',
    ...fields,
    ...unsimulatedField([...unknown, ...routed, ...unrecognizedOf(container)]),
    at: origin(to),
  };
}

/** Runs for every pod of a dump. Malformed containers are reported by the pod's own reader. */
function containerOf(spec: Cursor): Cursor | undefined {
  const { containers } = spec.value;
  if (!Array.isArray(containers)) return undefined;
  const index = containers.findIndex((one) => isRecord(one) && typeof one.image === 'string' && IMAGE.test(one.image));
  return index < 0 ? undefined : { value: containers[index], parent: spec, key: 'containers', index, base: spec.base };
}

const versionOf = (container: Cursor): Version | undefined => parseVersion(imageOf(text(container, 'image')!).version ?? '');

const defaultTimers = (version: Version | undefined): (typeof LEASE)['before' | 'since'] =>
  version && !reachesVersion(version, parseVersion(LEASE.raisedIn)!) ? LEASE.before : LEASE.since;

function failoverOf(container: Cursor, settings: Settings): Given<LoadBalancer['failover']> | undefined {
  const { vip_leaseduration: duration, vip_retryperiod: retry } = settings;
  const version = versionOf(container);
  if (!version && !duration && !retry) return undefined;
  const defaults = defaultTimers(version);
  const time = electionTime({ duration: Number(duration?.value ?? defaults.duration), retry: Number(retry?.value ?? defaults.retry) });
  const value = { least: formatDuration(time.least), likely: formatDuration(time.likely), most: formatDuration(time.most) };
  return duration ? { value, place: duration.place } : { value, place: placeAt(container, 'image'), basis: 'default' };
}
