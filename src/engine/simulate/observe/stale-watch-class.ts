import { releasedDuration } from '../../../model/duration.js';
import type { ClassKey } from '../../../model/timeline.js';
import type { Population } from '../nodes/population.js';
import type { ClientTraits, Component } from '../connections/clients/traits.js';
import { type StaleEpisode, clientSignature } from '../connections/stale-episodes.js';
import type { Rotation } from '../balancer/rotation.js';
import { KUBERNETES_SERVICE_PATH } from '../connections/clients/watcher.js';

/** Identifies the nodes of an episode: the key of their lane, and their class as reports show it. */
export interface StaleWatchClass {
  readonly keyOf: (episode: StaleEpisode) => string;
  readonly classOf: (episode: StaleEpisode) => ClassKey;
}

const fieldNames = (component: Component): { readonly backend: string; readonly version: string; readonly check: string } =>
  component === 'kubelet'
    ? { backend: 'kubeletBackend', version: 'kubeletVersion', check: 'kubeletHealthCheck' }
    : component === 'kube-proxy'
      ? { backend: 'kubeProxyBackend', version: 'kubeProxyVersion', check: 'kubeProxyHealthCheck' }
      : { backend: 'clientBackend', version: 'clientGoVersion', check: 'healthCheck' };

/** How soon a client detects a dead connection (`45s`, `off`, `unknown`), and whether a kubelet closes connections itself. */
const checkOf = ({ healthCheck, healthCheckTime, component, closeAll }: ClientTraits): string =>
  (healthCheck === undefined ? 'unknown' : healthCheck ? releasedDuration(healthCheckTime.most) : 'off') +
  (component === 'kubelet' && closeAll === undefined ? ', closes no connections' : '');

/** A class names the version or load balancer only if the cluster has several, and the health check only if it varies within a version. */
export function staleWatchClass(population: Population, rotation: Rotation): StaleWatchClass {
  const clients = (component: Component): readonly ClientTraits[] =>
    component === 'kubelet'
      ? population.classes.map(({ kubelet }) => kubelet)
      : component === 'kube-proxy'
        ? population.classes.map(({ kubeProxy }) => kubeProxy)
        : [];
  const count = (values: readonly (string | undefined)[]) => new Set(values).size;
  const versions = (component: Component) => count(clients(component).map(({ version }) => version));
  const both = (component: Component) => count(clients(component).map((client) => `${client.version} ${checkOf(client)}`));
  const differ: Readonly<Partial<Record<Component, boolean>>> = {
    kubelet: versions('kubelet') > 1,
    'kube-proxy': versions('kube-proxy') > 1,
  };
  const mixed: Readonly<Partial<Record<Component, boolean>>> = {
    kubelet: both('kubelet') > versions('kubelet'),
    'kube-proxy': both('kube-proxy') > versions('kube-proxy'),
  };
  const keys = new Map<StaleEpisode, string>();
  const classes = new Map<StaleEpisode, { readonly several: boolean; readonly key: ClassKey }>();
  return {
    // Clients that behave differently get separate lanes, such as one version with and without the health check.
    keyOf(episode) {
      let key = keys.get(episode);
      if (key === undefined)
        keys.set(episode, (key = `${episode.balancer} ${episode.backend} ${episode.step} ${clientSignature(episode.client)}`));
      return key;
    },
    classOf(episode) {
      const { component, backend, client, balancer } = episode;
      const several = rotation.balancers().length > 1 || balancer === KUBERNETES_SERVICE_PATH;
      let known = classes.get(episode);
      if (known?.several !== several) {
        const names = fieldNames(component);
        const key: Record<string, string> = {};
        key[names.backend] = backend;
        if (differ[component]) key[names.version] = client.version ?? 'unknown';
        if (mixed[component]) key[names.check] = checkOf(client);
        if (several) key.loadBalancer = balancer;
        classes.set(episode, (known = { several, key }));
      }
      return known.key;
    },
  };
}
