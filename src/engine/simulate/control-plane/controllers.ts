import type { Inventory } from '../../../model/inventory.js';
import { parseVersion } from '../../../kubernetes/versions.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import type { ApiAvailability } from '../balancer/api-availability.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { StaleEpisode } from '../connections/stale-episodes.js';

/**
 * Whether kube-controller-manager can write to the API. If only the load balancer is down, one that uses its local API server keeps
 * working, and marks the disconnected nodes NotReady. That unknown is only consulted then, and not during a brief failover.
 */
export function controllersReachApi(
  inventory: Inventory,
  { isReached, serves, isFailingOver: takesOver }: ApiAvailability,
  episodes: () => readonly StaleEpisode[],
  choices: ScenarioChoices,
): () => boolean {
  const { controlPlane, kubernetesVersion } = inventory;
  const version = controlPlane?.controllerManager?.version ?? kubernetesVersion;
  const isKnownLocal = parseVersion(version ?? '') && platformOf(inventory)?.connectsLocally?.('controllers', version);
  const isLocal = () =>
    isKnownLocal ??
    choices.fact({
      key: 'way of controllers',
      options: ['the API server on its own host', 'an API server behind the load balancer'],
      what: 'which API server kube-controller-manager connects to',
      clauses: [
        'kube-controller-manager connects to the API server on its own host',
        'kube-controller-manager connects to an API server behind the load balancer',
      ],
      place: { file: inventory.at.file, pointer: `${inventory.at.pointer}/spec/controlPlane` },
      collect: 'grep server: /etc/kubernetes/controller-manager.conf',
    }) === 0;
  /** A plain loop, because this runs after every step of the clock. */
  const hasDisconnectedKubelets = () => {
    const all = episodes();
    for (let at = 0; at < all.length; at++) if (all[at]!.disconnected && all[at]!.component === 'kubelet') return true;
    return false;
  };
  return () => (isReached() && !hasDisconnectedKubelets()) || (serves() && !takesOver() && isLocal());
}
