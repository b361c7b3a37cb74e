/** What a fault means for an object, which depends on the tool that applies it. */
import { isCustomGroup } from '../../kubernetes/dependencies/entity.js';
import { recordAt, textsAt, valueAt } from '../../model/values.js';
import type { DeployedObject } from '../delivery.js';
import { apiGroupOf, isWorkload, kindOf } from '../../input/read/desired-object.js';
import { syncOptionsOf } from '../policies.js';
import type { Fault } from '../../kubernetes/admission/fault.js';

/** `outcome` is `rejected` if that is certain. `remark` continues the reason of the fault. */
export interface Verdict {
  readonly outcome: 'rejected' | 'may-be-rejected' | 'warned' | 'dropped';
  readonly remark: string;
}

/**
 * - `typed`: Flux converts a built-in object to its Go type, which drops unknown fields, and applies that on the server side.
 * - `helm`: client-side or server-side, by the version of Helm and the age of the release.
 * - `any`: a plain folder. kubectl refuses unknown fields in either way.
 */
type Method = 'server-side' | 'typed' | 'client-side' | 'helm' | 'any';

/** `UnstructuredListWithScheme` in fluxcd/pkg `ssa/normalize/normalize.go`. */
const isTypedByFlux = (object: DeployedObject, isCustom: boolean): boolean =>
  !isCustom && !isCustomGroup(apiGroupOf(object)) && !/^(?:(?:Cluster)?Role|CustomResourceDefinition|APIService)$/.test(kindOf(object));

const commonOptionsOf = ({ delivery }: DeployedObject): string[] => textsAt(delivery.deployer.object?.value, 'spec.syncPolicy.syncOptions');

/** `shouldUseServerSideApply` in argoproj/argo-cd `gitops-engine/pkg/sync/sync_context.go`. A replace or a create is no apply. */
function argoMethod(object: DeployedObject): Method {
  const own = syncOptionsOf(object);
  const options = [...own, ...commonOptionsOf(object)];
  const isServerSide = options.includes('ServerSideApply=true') && !own.includes('ServerSideApply=false');
  return isServerSide && !options.includes('Replace=true') ? 'server-side' : 'client-side';
}

function methodOf(object: DeployedObject, isCustom: boolean): Method {
  const { kind, charts } = object.delivery.deployer;
  if (kind === 'Kustomization') return isTypedByFlux(object, isCustom) ? 'typed' : 'server-side';
  if (kind === 'Application') return argoMethod(object);
  if (kind === 'ApplicationSet') return 'client-side';
  return kind === 'folder' && charts.length === 0 ? 'any' : 'helm';
}

export const isAppliedServerSide = (object: DeployedObject): boolean =>
  object.delivery.deployer.kind === 'Kustomization' || argoMethod(object) === 'server-side';

/**
 * Whether a manifest is marked as one that may own only some fields of an existing object: "Server-Side Apply" in argoproj/argo-cd
 * `docs/user-guide/sync-options.md`, and the policy `Merge` in fluxcd/kustomize-controller `docs/spec/v1/kustomizations.md`.
 */
export function mayOwnOnlySomeFields(object: DeployedObject): boolean {
  const policy = recordAt(object.value, 'metadata.annotations')['kustomize.toolkit.fluxcd.io/ssa'];
  if (String(policy).toLowerCase() === 'merge') return true;
  const own = syncOptionsOf(object);
  const isMarked = own.includes('ServerSideApply=true') || [...own, ...commonOptionsOf(object)].includes('Validate=false');
  return isMarked && argoMethod(object) === 'server-side';
}

/** A file that no kustomization or controller refers to may be a patch, which a script applies. */
export const mayBePatch = (object: DeployedObject): boolean =>
  object.delivery.deployer.kind === 'folder' &&
  object.inputs.length === 0 &&
  isWorkload(object) &&
  valueAt(object.value, 'spec.selector') === undefined;

const REJECTED: Verdict = { outcome: 'rejected', remark: '' };
const ON_SERVER_SIDE: Verdict = { outcome: 'may-be-rejected', remark: ', which server-side apply does not allow' };
const IF_NOT_NEWER = ', unless it is newer than the schemas of premortem';

/** Undefined if the fault does no harm. `isCustom`: a definition in the repository describes the object. */
export function verdictOf(
  { type, unless = 'the version or the settings of the cluster allow it' }: Fault,
  object: DeployedObject,
  isCustom: boolean,
): Verdict | undefined {
  const method = methodOf(object, isCustom);
  const isStrict = method === 'server-side' || method === 'any';
  switch (type) {
    case 'invalid':
    case 'missing':
      return REJECTED;
    case 'conditional':
      return { outcome: 'may-be-rejected', remark: `, unless ${unless}` };
    case 'unknown':
      return isStrict ? REJECTED : { outcome: 'dropped', remark: '' };
    case 'newer':
      return { outcome: isStrict ? 'may-be-rejected' : 'dropped', remark: IF_NOT_NEWER };
    case 'duplicate':
      if (method === 'client-side') return { outcome: 'warned', remark: ', so an apply may drop one of them' };
      return method === 'server-side' || method === 'typed' ? { ...ON_SERVER_SIDE, outcome: 'rejected' } : ON_SERVER_SIDE;
    case 'defaulted':
      // Flux and Argo CD also rewrite the managers of fields, and were not compared with an API server.
      return method === 'helm' ? ON_SERVER_SIDE : undefined;
    case 'null':
      return method === 'server-side' ? { ...ON_SERVER_SIDE, outcome: 'rejected' } : method === 'any' ? ON_SERVER_SIDE : undefined;
    case 'warning':
    case 'pod-security':
      return { outcome: 'warned', remark: '' };
  }
}
