import type { Client } from '../../../../model/inventory.js';
import { placeOf } from '../../../../model/place.js';
import { tcpOf } from './tcp.js';
import { type ClientTraits, healthCheckOf } from './traits.js';

/**
 * Any other API client, such as a CNI agent, ingress controller or operator. Like kube-proxy it only watches, so it depends on the HTTP/2
 * health check of client-go (0.18.18, 0.19.5, 0.20.0 and later; kubernetes#107266). In a pod, it uses the `kubernetes` Service unless it is
 * configured with another address.
 */
export function watcherTraits(client: Client): ClientTraits {
  const health = healthCheckOf(kubernetesVersionOf(client.clientGoVersion), undefined);
  return {
    component: `client/${client.name}`,
    name: client.name,
    version: client.clientGoVersion,
    place: placeOf(client, client.clientGoVersion === undefined ? undefined : 'clientGoVersion'),
    ...health,
    closeAll: undefined,
    writes: false,
    writesEvery: 0,
    tcp: tcpOf(undefined),
    poolDefect: 'fixed',
    path: client.via === 'service' ? KUBERNETES_SERVICE_PATH : undefined,
    checkAssumed: false,
    guessed: client.via === undefined,
  };
}

/** The name of the path through the `kubernetes` Service, where each node's Service rules choose the API server. */
export const KUBERNETES_SERVICE_PATH = 'Service kubernetes';

/**
 * The Kubernetes version of a client-go release: `v0.24.3` is 1.24.3, `kubernetes-1.16.4` is 1.16.4, and `v2` to `v12` precede 1.15
 * (client-go's compatibility matrix). Undefined for anything else.
 */
export function kubernetesVersionOf(clientGo: string | undefined): string | undefined {
  const match = /^(?:v|kubernetes-)?(\d+)\.(\d+)\.(\d+)/.exec(clientGo?.trim() ?? '');
  if (!match) return undefined;
  const [, major, minor, patch] = match;
  if (major === '0' || major === '1') return `1.${minor}.${patch}`;
  return Number(major) <= 12 ? '1.14.0' : undefined;
}
