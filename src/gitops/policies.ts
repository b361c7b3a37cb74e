/** When each controller prunes, deletes and replaces what it deploys. */
import { type DesiredObject, kindOf, namespaceOf } from '../input/read/desired-object.js';
import { recordAt, textAt, textsAt, valueAt } from '../model/values.js';
import type { Delivery, DeliveryPolicy, DeployedObject, Deployer, UpdateMethod } from './delivery.js';
import { isIdleHook, isSyncHook } from './hooks.js';

type DeployerPolicy = DeliveryPolicy & Pick<Deployer, 'kind' | 'sync' | 'createsNamespace'>;

const DEFAULT = { pruning: 'automatic', cascades: true, update: 'patch', sync: 'automatic', createsNamespace: undefined } as const;

/** `isEmpty`: it renders no object. Without an object, the policy is that of a folder, which is assumed to be kept in sync. */
export function policyOf(object: DesiredObject | undefined, isEmpty: boolean): DeployerPolicy {
  if (!object) return { ...DEFAULT, kind: 'folder' };
  const spec = recordAt(object.value, 'spec');
  const namespace = textAt(spec, 'targetNamespace') ?? namespaceOf(object);
  const isSuspended = spec.suspend === true;
  const sync = isSuspended ? 'suspended' : 'automatic';
  switch (kindOf(object)) {
    // `prune` and `finalizerShouldDeleteResources` in fluxcd/kustomize-controller `internal/controller/kustomization_controller.go`.
    case 'Kustomization': {
      const deletion = textAt(spec, 'deletionPolicy') ?? 'MirrorPrune';
      // The field is required, so a Kustomization without it is completed elsewhere.
      const prunes = spec.prune !== false;
      const cascades = !isSuspended && (deletion === 'MirrorPrune' ? prunes : deletion !== 'Orphan');
      const update = spec.force === true ? 'recreate' : 'patch';
      return { ...DEFAULT, kind: 'Kustomization', sync, pruning: prunes ? 'automatic' : 'never', cascades, update };
    }
    // `reconcileDelete` in fluxcd/helm-controller `internal/controller/helmrelease_controller.go`.
    case 'HelmRelease':
      return {
        ...DEFAULT,
        kind: 'HelmRelease',
        sync,
        cascades: !isSuspended,
        update: valueAt(spec, 'upgrade.force') === true ? 'replace' : 'patch',
        createsNamespace: valueAt(spec, 'install.createNamespace') === true ? namespace : undefined,
      };
    case 'Application':
      return applicationPolicy(object, isEmpty);
    case 'ApplicationSet':
      return applicationSetPolicy(object);
    default:
      return { ...DEFAULT, kind: 'HelmChart', createsNamespace: spec.createNamespace === true ? namespace : undefined };
  }
}

/** With it, deleting an Application deletes its objects. It may end in `/foreground` or `/background`. */
export const RESOURCES_FINALIZER = 'resources-finalizer.argocd.argoproj.io';

/**
 * `Reconcile` in argoproj/argo-cd `applicationset/controllers/applicationset_controller.go`, with the controller's default flags. Only a
 * finalizer lets the controller release the Applications before the garbage collector deletes them.
 */
function applicationSetPolicy({ value }: DesiredObject): DeployerPolicy {
  const policy = textAt(value, 'spec.syncPolicy.applicationsSync') ?? 'sync';
  const deletes = /sync|delete/.test(policy);
  return {
    ...DEFAULT,
    kind: 'ApplicationSet',
    pruning: deletes ? 'automatic' : 'never',
    cascades: deletes || !textsAt(value, 'metadata.finalizers').includes(RESOURCES_FINALIZER),
    update: /sync|update/.test(policy) ? 'patch' : 'never',
  };
}

/** argoproj/argo-cd `docs/user-guide/auto_sync.md` and `sync-options.md`. */
function applicationPolicy({ value }: DesiredObject, isEmpty: boolean, annotated: readonly string[] = []): DeployerPolicy {
  const options = [...annotated, ...textsAt(value, 'spec.syncPolicy.syncOptions')];
  const option = (name: string): string | undefined => options.find((text) => text.startsWith(`${name}=`))?.slice(name.length + 1);
  const automated = recordAt(value, 'spec.syncPolicy.automated');
  const isAutomated = valueAt(value, 'spec.syncPolicy.automated') !== undefined && automated.enabled !== false;
  const prunes = isAutomated && automated.prune === true && (!isEmpty || automated.allowEmpty === true) && option('Prune') !== 'confirm';
  const hasFinalizer = textsAt(value, 'metadata.finalizers').some((name) => name.split('/')[0] === RESOURCES_FINALIZER);
  return {
    kind: 'Application',
    sync: isAutomated ? 'automatic' : 'manual',
    pruning: option('Prune') === 'false' ? 'never' : prunes ? 'automatic' : 'manual',
    cascades: hasFinalizer && option('Delete') !== 'false',
    update: options.includes('Replace=true') ? 'replace' : 'patch',
    createsNamespace: option('CreateNamespace') === 'true' ? textAt(value, 'spec.destination.namespace') : undefined,
  };
}

const KEPT = { pruning: 'never', cascades: false } as const;

const annotationOf = ({ value }: DesiredObject, key: string): string => String(recordAt(value, 'metadata.annotations')[key] ?? '');
const itemsOf = (text: string): string[] => text.split(',').map((item) => item.trim());
export const syncOptionsOf = (object: DesiredObject): string[] => itemsOf(annotationOf(object, 'argocd.argoproj.io/sync-options'));
const isHook = (object: DesiredObject): boolean => annotationOf(object, 'argocd.argoproj.io/hook') !== '';
const RESOURCE_POLICY = 'helm.sh/resource-policy';

/** In helm/helm, an upgrade needs exactly `keep` (`pkg/kube/client.go`). An uninstall ignores case (`pkg/action/resource_policy.go`). */
function helmExceptions(object: DesiredObject): Partial<DeliveryPolicy> {
  const policy = annotationOf(object, RESOURCE_POLICY);
  if (object.retained || policy === 'keep') return KEPT;
  return policy.trim().toLowerCase() === 'keep' ? { cascades: false } : {};
}

/** `deleteObjects` and `apply` in fluxcd/kustomize-controller `internal/controller/kustomization_controller.go`. */
function fluxExceptions({ value }: DesiredObject): Partial<DeliveryPolicy> {
  const marks = { ...recordAt(value, 'metadata.labels'), ...recordAt(value, 'metadata.annotations') };
  const has = (name: string, value: string): boolean => String(marks[`kustomize.toolkit.fluxcd.io/${name}`]).toLowerCase() === value;
  if (has('reconcile', 'disabled') || has('ssa', 'ignore')) return { ...KEPT, update: 'never' };
  return {
    ...(has('prune', 'disabled') && KEPT),
    ...(has('force', 'enabled') && { update: 'recreate' }),
    ...(has('ssa', 'ifnotpresent') && { update: 'never' }),
  };
}

/** `shouldBeDeleted` in argoproj/argo-cd `controller/appcontroller.go`. A hook is recreated for each sync, and never pruned. */
function argoExceptions(deployer: Deployer, object: DesiredObject): DeliveryPolicy {
  const { pruning, cascades, update } = applicationPolicy(deployer.object!, false, syncOptionsOf(object));
  const isKept = itemsOf(annotationOf(object, RESOURCE_POLICY)).includes('keep') || kindOf(object) === 'CustomResourceDefinition';
  if (isIdleHook(object.value)) return { ...KEPT, update: 'never' };
  if (isSyncHook(object.value)) return { pruning: 'never', cascades: cascades && !isKept, update: 'recreate' };
  return {
    pruning: pruning === 'automatic' && deployer.pruning === 'manual' ? 'manual' : pruning,
    cascades: cascades && !isKept,
    update,
  };
}

function exceptionsOf(deployer: Deployer, object: DesiredObject): Partial<DeliveryPolicy> {
  if (deployer.kind === 'Application') return argoExceptions(deployer, object);
  if (deployer.kind === 'Kustomization') return fluxExceptions(object);
  // The default policy for `crds` in fluxcd/helm-controller `docs/spec/v2/helmreleases.md`.
  if (deployer.kind === 'HelmRelease' && object.retained && textAt(deployer.object?.value, 'spec.upgrade.crds') !== 'CreateReplace')
    return { ...KEPT, update: 'never' };
  if (deployer.kind !== 'folder') return helmExceptions(object);
  // Any tool may apply a folder, so the annotations of each one count.
  return {
    ...helmExceptions(object),
    ...(syncOptionsOf(object).includes('Prune=false') && KEPT),
    ...(isHook(object) && { update: 'recreate' }),
    ...fluxExceptions(object),
  };
}

export function deliveryOf(deployer: Deployer, object: DesiredObject): Delivery {
  const { pruning, cascades, update } = deployer;
  return { deployer, pruning, cascades, update, ...exceptionsOf(deployer, object) };
}

/**
 * How an existing object is updated. `force-replace`: it is deleted and created again, whatever changed. `applyObject` in
 * argoproj/argo-cd `gitops-engine/pkg/sync/sync_context.go` reads `Force` only from the annotations of the new and the live object.
 * kubectl cannot force a server-side apply.
 */
export function updateMethod(old: DeployedObject, now: DeployedObject): UpdateMethod | 'force-replace' {
  const { deployer, update } = now.delivery;
  const annotated = [old, now].flatMap(syncOptionsOf);
  if (!['Application', 'folder'].includes(deployer.kind) || update === 'never' || !annotated.includes('Force=true')) return update;
  const common = textsAt(deployer.object?.value, 'spec.syncPolicy.syncOptions');
  if ([...annotated, ...common].includes('Replace=true'))
    return ['Namespace', 'CustomResourceDefinition'].includes(kindOf(now)) ? 'replace' : 'force-replace';
  const own = syncOptionsOf(now);
  return [...own, ...common].includes('ServerSideApply=true') && !own.includes('ServerSideApply=false') ? update : 'recreate';
}
