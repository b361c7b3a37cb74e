/** The risk of a change to each part of a host. The Ready condition covers only the kubelet and its runtime (`pkg/kubelet/nodestatus/setters.go`). */
import { isClusterModule } from '../../../kubernetes/boot/kernel.js';
import { FIREWALL_UNIT } from '../../../kubernetes/boot/units.js';
import { simulatedComponents } from '../../../kubernetes/platforms/components.js';
import { nodePrograms } from '../../../kubernetes/platforms/names.js';
import type { HostPart, PartChange, WorkRisk } from '../../../model/footprint.js';
import { lazyRegex } from '../../../model/regex.js';
import { NETWORK_SETTING } from './node-paths.js';

const ROUTINE: WorkRisk = { kind: 'routine' };
const hidden = (damage: string, threat?: WorkRisk['threat']): WorkRisk => ({ kind: 'hidden', damage, ...(threat && { threat }) });
const unlisted = (damage: string): WorkRisk => ({ kind: 'unlisted', damage });
const CUTS_NETWORK = hidden('a broken pod network', 'at-once');

const RISKS: Readonly<Record<HostPart, WorkRisk | undefined>> = {
  caches: undefined,
  'client tools': undefined,
  'package sources': undefined,
  'boot files': undefined,
  capacity: undefined,
  'package versions': ROUTINE,
  'unused packages': ROUTINE,
  firmware: ROUTINE,
  containers: ROUTINE,
  'startup settings': ROUTINE,
  'node services': ROUTINE,
  'component settings': hidden('pods that fail with the new settings'),
  'new packages': unlisted('what their services change'),
  'removed packages': hidden('a missing program'),
  firewall: CUTS_NETWORK,
  'open ports': unlisted('traffic that bypasses the rules of the cluster'),
  network: CUTS_NETWORK,
  connections: hidden('broken connections', 'at-once'),
  processes: unlisted('a stopped process'),
  sysctl: hidden('pods that fail with the new value'),
  'new modules': unlisted('a driver that disturbs devices or traffic'),
  modules: hidden('a missing driver'),
  'blocked modules': hidden('a missing driver'),
  services: unlisted('a failed service'),
  'stopped services': unlisted('a missing service'),
  storage: hidden('lost data or missing volumes'),
  'boot settings': unlisted('pods that fail with the new settings'),
  hardware: unlisted('a missing device'),
  security: hidden('pods that are denied access'),
  clock: hidden('a wrong time', 'node'),
  'host name': hidden('a name that the kubelet reads at its next start', 'node'),
  swap: hidden('swap that the kubelet refuses at its next start', 'node'),
  anything: { kind: 'unknown', threat: 'node' },
};

/** https://kubernetes.io/docs/setup/production-environment/container-runtimes/#prerequisite-ipv4-forwarding-optional */
const HARMLESS_SETTING = /^net\.(?:ipv4\.(?:ip_forward|conf\.all\.forwarding)|bridge\.bridge-nf-call-\w+)=1$|^vm\.drop_caches=/;
const PERMISSIVE_SETTING = /forwarding=1$|(?:rp_filter|disable_ipv6)=0$/;
/**
 * Limits, with the values to which they are usually raised (kubernetes-sigs/kind `site/content/docs/user/known-issues.md`, and
 * https://elastic.co/guide/en/cloud-on-k8s/current/k8s-virtual-memory.html).
 */
const RAISED_LIMITS: ReadonlyMap<string, number> = new Map([
  ['fs.inotify.max_user_watches', 524_288],
  ['fs.inotify.max_user_instances', 512],
  ['vm.max_map_count', 262_144],
]);

function riskOfSysctl(name: string, value: string): WorkRisk | undefined {
  const setting = `${name}=${value}`;
  if (HARMLESS_SETTING.test(setting) || Number(value) >= (RAISED_LIMITS.get(name) ?? Infinity)) return undefined;
  return NETWORK_SETTING.test(name) && !PERMISSIVE_SETTING.test(setting) ? CUTS_NETWORK : RISKS.sysctl;
}

const NETWORK_MODULE = /^(?:br_netfilter|overlay|bridge|vxlan|ip_vs\w*|ip_tables|nf_\w+|ipip|wireguard|bonding)$/;
/**
 * Modules that hardening guides disable (konstruktoid/hardening `README.adoc`, and `os_unused_filesystems` of dev-sec/ansible-collection-hardening).
 * Those that a boot, a volume, a Service or a device plugin may need are left out, such as vfat, squashfs, udf, sctp and usb-storage.
 */
const UNUSED_MODULE = /^(?:cramfs|freevxfs|jffs2|hfs|hfsplus|dccp|rds|tipc|floppy|firewire[-_]core|n[-_]hdlc|pcspkr|cpia2)$/;
const nodePackage = lazyRegex`^(?:kubelet|kubernetes(?:-cni|-node)?|kube(?:rnetes)?\S?\*|containerd(?:\.io)?|cri-o|runc|docker(?:-ce|\.io)?|etcd(?:-server)?|${nodePrograms}(?:-server|-agent|-common)?|k8s)(?:\*|[=:]\S+|-\d\S*|-\*)?$`;

/** Undefined if the change is on the allow list. */
export function riskOfPart({ part, name = '', value = '' }: PartChange): WorkRisk | undefined {
  if (part === 'sysctl') return riskOfSysctl(name, value);
  // An upgrade installs a package that it names, as `-Su NAME` does in pacman(8).
  if (part === 'package versions' && name !== '') return RISKS['new packages'];
  if (part === 'new modules' && isClusterModule(name.replaceAll('-', '_'))) return undefined;
  if ((part === 'modules' || part === 'blocked modules') && UNUSED_MODULE.test(name)) return undefined;
  if (part === 'modules' && NETWORK_MODULE.test(name)) return CUTS_NETWORK;
  if (part === 'removed packages' && nodePackage().test(name)) return hidden('a missing program', 'at-once');
  if (part.endsWith('services') && FIREWALL_UNIT.test(name)) return { ...CUTS_NETWORK, threat: 'node' };
  if (part === 'stopped services' && simulatedComponents().has(name)) return hidden('a service that does not start again', 'node');
  return RISKS[part];
}
