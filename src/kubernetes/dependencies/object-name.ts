/** How users name an entity: `KIND/NAMESPACE/NAME`, `KIND/NAME` or an address, each with an optional `:PORT`. */
import { splitEndpoint } from './address-index.js';
import type { When } from '../../model/edge.js';
import { entityId } from './entity.js';
import { type EntityId } from '../../model/edge.js';
import { isIp } from './ip-range.js';

/** Each kind with kubectl's short name. */
const NAMESPACED = `Service:svc Deployment:deploy StatefulSet:sts DaemonSet:ds ReplicaSet:rs Job CronJob:cj Pod:po Workload ConfigMap:cm Secret
  PersistentVolumeClaim:pvc ServiceAccount:sa Ingress:ing HTTPRoute Gateway Release ResourceQuota:quota LimitRange:limits`;
const CLUSTER_SCOPED = `Node:no Namespace:ns PersistentVolume:pv StorageClass:sc PriorityClass:pc RuntimeClass APIService
  CustomResourceDefinition:crd LoadBalancer Addon Component`;

const spellings = (table: string, namespaced: boolean) =>
  table.split(/\s+/).flatMap((entry) => {
    const [kind = '', short] = entry.split(':');
    const word = kind.toLowerCase();
    return [word, word.endsWith('s') ? `${word}es` : `${word}s`, ...(short ? [short] : [])].map(
      (one) => [one, { kind, isNamespaced: namespaced }] as const,
    );
  });
const KINDS = new Map([...spellings(NAMESPACED, true), ...spellings(CLUSTER_SCOPED, false)]);

/** The kind that a word such as `svc` or `Deployments` stands for. */
export const kindNamed = (word: string): string | undefined => KINDS.get(word.toLowerCase())?.kind;

export const isNamespaced = (kind: string): boolean => KINDS.get(kind.toLowerCase())?.isNamespaced === true;

export type ObjectName = ({ readonly id: EntityId } | { readonly host: string }) & { readonly port?: number };

/** `namespace` applies if the text has none. A name without a kind is an address only if it has a dot or is an IP address. */
export function parseObjectName(text: string, namespace: string): ObjectName | undefined {
  if (isIp(text)) return { host: text };
  if (!text.includes('/')) {
    const address = splitEndpoint(text);
    return /^[\w-]+(?:\.[\w-]+)+$/.test(address.host) || isIp(address.host) ? address : undefined;
  }
  const [, word = '', scope, name, port] = /^([^/:]+)\/(?:([^/:]+)\/)?([^/:]+)(?::(\d{1,5}))?$/.exec(text) ?? [];
  const known = KINDS.get(word.toLowerCase());
  if (!known || name === undefined || (scope !== undefined && !known.isNamespaced)) return undefined;
  return { id: entityId(known.kind, known.isNamespaced ? (scope ?? namespace) : undefined, name), ...(port && { port: Number(port) }) };
}

/** An item of `dependsOn`: a name, optionally followed by `to start` or `to stop`. */
export function parseDeclaration(text: string, namespace: string): (ObjectName & { readonly when: When }) | undefined {
  const [, target = '', phase] = /^(\S+)(?:\s+to\s+(start|stop))?$/.exec(text.trim()) ?? [];
  const name = parseObjectName(target, namespace);
  return name && { ...name, when: phase === 'start' || phase === 'stop' ? phase : 'run' };
}
