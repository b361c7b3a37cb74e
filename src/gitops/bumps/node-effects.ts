/** What a controller does to nodes as soon as a new version is merged. That is known without a snapshot. */
import type { ObjectEffect } from '../../model/merge.js';
import type { ClusterChange } from '../clusters.js';
import { refusalOf } from '../validation/admission.js';
import { type Bump, productOf } from './find.js';

export const nodeEffectsOf = (bumps: readonly Bump[], cluster: ClusterChange): ObjectEffect[] =>
  bumps.flatMap((bump) => {
    const { deployed, onNodes, subject, previous, version, newImage } = bump;
    if (!onNodes || deployed?.cluster !== cluster) return [];
    if (cluster.head.get(deployed.key)?.delivery.update === 'never' || refusalOf(cluster, 'head', deployed.key)) return [];
    const cause = newImage ? `machine template ${newImage}` : [productOf(bump), ...(previous ? [previous, 'to'] : []), version].join(' ');
    const effect = { action: onNodes.action, object: `Nodes of ${subject}`, details: [onNodes.text, cause] };
    // The nodes may already run the version of a new object.
    return previous === undefined || bump.isInferred ? { ...effect, uncertain: true as const } : effect;
  });
