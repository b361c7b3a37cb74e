import { type ControlPlane, isControlPlane, type Node } from '../../model/inventory.js';
import { type Origin, type Place, placeOf } from '../../model/place.js';
import { providerOf } from '../../platforms/detect.js';
import type { Cluster } from './facts.js';

/** Infers `managed` if the input does not state it, has no control plane node, and has a node of a managed service. */
export function withManaged(
  given: ControlPlane | undefined,
  nodes: readonly Node[],
  { beliefs, fragments }: Cluster,
): ControlPlane | undefined {
  if (given?.managed !== undefined || nodes.some(isControlPlane)) return given;
  for (const node of nodes) {
    const { provider, label } = providerOf(node) ?? {};
    if (!provider) continue;
    const sign = label ?? `kubelet ${node.kubeletVersion}`;
    const place = placeOf(node, label === undefined ? 'kubeletVersion' : 'labels');
    beliefs.push({
      text: `the control plane is managed by a provider: there are no control-plane nodes, and ${node.name} has ${sign}`,
      places: [place],
    });
    const origin: Place & Partial<Origin> = given?.at ?? fragments[0]!.at;
    return {
      ...given,
      managed: true,
      at: { ...origin, fields: { ...origin.fields, managed: place }, basis: { ...origin.basis, managed: 'joined' } },
    };
  }
  return given;
}
