import type { Node } from '../../../model/inventory.js';
import { describeDefaults } from '../assumed.js';
import { child, placeAt, reportInvalidValue, text } from '../../../model/cursor.js';
import type { Draft } from './draft.js';
import { featureGates, setDuration } from './kubelet-config.js';
import type { KubeObject } from './objects.js';
import { known } from '../draft.js';

const MODES = ['iptables', 'ipvs', 'nftables', 'userspace', 'kernelspace'];

/**
 * A KubeProxyConfiguration (https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/). An empty mode is its default,
 * iptables on Linux.
 */
export function readKubeProxyConfiguration({ cursor }: KubeObject, draft: Draft): void {
  const mode = text(cursor, 'mode');
  const place = placeAt(cursor, 'mode');
  if (mode === undefined) {
    draft.once.kubeProxyMode.push({ value: 'iptables', place, basis: 'default' });
    draft.beliefs.push(
      ...describeDefaults([{ kind: 'mode', name: place.file, part: 'iptables', field: 'kubeProxyMode', at: place, place }]),
    );
  } else if (!MODES.includes(mode)) reportInvalidValue(cursor, 'mode', mode, `one of ${MODES.join(', ')}`);
  else if (mode !== 'kernelspace') draft.once.kubeProxyMode.push({ value: mode, place });
  const rules = child(cursor, mode === 'ipvs' || mode === 'nftables' ? mode : 'iptables');
  const conntrack = child(cursor, 'conntrack');
  const value = known<NonNullable<Node['kubeProxy']>>({
    minSyncPeriod: setDuration(rules, 'minSyncPeriod'),
    syncPeriod: setDuration(rules, 'syncPeriod'),
    udpTimeout: setDuration(conntrack, 'udpTimeout'),
    udpStreamTimeout: setDuration(conntrack, 'udpStreamTimeout'),
    featureGates: featureGates(cursor),
  });
  if (Object.keys(value).length > 0) draft.once.kubeProxy.push({ value, place: placeAt(cursor) });
}
