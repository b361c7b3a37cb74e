/** A target is the name of a cluster or an environment. */
import { textAt } from '../model/values.js';
import type { DesiredObject } from '../read/desired-object.js';
import { destinationOf } from './render/argo.js';

/** The target of manifests that belong to every cluster. */
export const SHARED = '';
/** The target of a Flux or Argo CD installation whose path does not name a cluster. */
export const UNNAMED = 'default';

/** The target that a deployer in `host` deploys to. */
export function targetOfDeployer(object: DesiredObject, host: string): string {
  const { selector, isListed } = object.registered ?? {};
  const installation = host === UNNAMED || host === SHARED ? '' : ` of ${host}`;
  if (selector) return `every cluster${installation} with ${selector}`;
  // Several installations may list a cluster, although only one of them has it.
  if (isListed && destinationOf(object) !== undefined) return destinationOf(object) + installation;
  return destinationOf(object) ?? textAt(object.value, 'spec.kubeConfig.secretRef.name')?.replace(/-kubeconfig$/, '') ?? host;
}

/** The name that a snapshot of a target's cluster would have. */
export const clusterOfTarget = (target: string): string => target.replace(/^(\S+) of .*/, '$1');
