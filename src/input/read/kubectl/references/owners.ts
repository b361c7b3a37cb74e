/** What deploys or generates an object, by the labels and annotations that each tool writes. */
import { entityId, entityKind } from '../../../../kubernetes/dependencies/entity.js';
import type { Reference } from '../../../../model/cluster-object.js';
import { findResult } from '../../../../model/collections.js';
import { linkedKinds } from '../../../../kubernetes/linked-kinds.js';
import type { LinkedKind } from '../../../../model/links.js';
import { recordAt } from '../../../../model/values.js';
import { lazy } from '../../../../model/memoize.js';
import { token } from '../../../../model/place.js';
import { fromPlatforms } from '../../../../kubernetes/platforms/names.js';
import { groupOf } from '../objects.js';
import { type DetailReader, nameOnly } from './details.js';
import { child, children, type Cursor, pointerOf, text } from '../../../../model/cursor.js';
import type { Kind } from '../kind.js';
import { whole } from '../../../../kubernetes/kept-fields.js';

export const DEPENDS_ON = 'premortem.dev/depends-on';

/** helm/helm `pkg/action/validate.go` */
const HELM_NAME = 'meta.helm.sh/release-name';
const HELM_NAMESPACE = 'meta.helm.sh/release-namespace';
/** `application:group/Kind:namespace/name` (https://argo-cd.readthedocs.io/en/release-3.3/user-guide/resource_tracking/). */
const ARGO_TRACKING = 'argocd.argoproj.io/tracking-id';
/** The annotations that are read here. */
export const OWNER_ANNOTATIONS = [HELM_NAME, HELM_NAMESPACE, ARGO_TRACKING];

/** Applications are named without a namespace, because the tracking id has none for those beside Argo CD itself. */
const ARGO_APPLICATION = 'Application.argoproj.io';

/**
 * The label that names the owner, the label with its namespace, and its kind. Flux always sets its labels (fluxcd/helm-controller,
 * `originLabels`). Argo CD sets this one if it is configured as the tracking label, as in the example of its documentation.
 */
const OWNER_LABELS: readonly (readonly [name: string, namespace: string | undefined, kind: string])[] = [
  ['kustomize.toolkit.fluxcd.io/name', 'kustomize.toolkit.fluxcd.io/namespace', 'Kustomization.kustomize.toolkit.fluxcd.io'],
  ['helm.toolkit.fluxcd.io/name', 'helm.toolkit.fluxcd.io/namespace', 'HelmRelease.helm.toolkit.fluxcd.io'],
  ['argocd.argoproj.io/instance', undefined, ARGO_APPLICATION],
];

const addonFinders = lazy(() => fromPlatforms(({ findAddon }) => findAddon));
/** kubernetes/kubernetes `cluster/addons/addon-manager/README.md`. This label only suggests an add-on. */
const ADDON_MODE = 'addonmanager.kubernetes.io/mode';

const owner = (target: string, via: string, pointer: string): Reference => ({ target, type: 'owner', when: 'run', via, pointer });

export function ownerReferences(metadata: Cursor, kind: string, namespace: string | undefined, name: string): Reference[] {
  const [labels, annotations] = [child(metadata, 'labels'), child(metadata, 'annotations')];
  const labelled = (target: string, key: string): Reference => owner(target, `label ${key}`, `/metadata/labels/${token(key)}`);
  const annotated = (target: string, key: string): Reference => owner(target, `annotation ${key}`, `/metadata/annotations/${token(key)}`);
  const found: Reference[] = [];
  for (const reference of children(metadata, 'ownerReferences')) {
    const [ownerKind, ownerName] = [text(reference, 'kind'), text(reference, 'name')];
    if (!ownerKind || !ownerName || ownerKind === 'Node') continue;
    const qualified = entityKind(groupOf(text(reference, 'apiVersion') ?? ''), ownerKind);
    found.push(owner(entityId(qualified, namespace, ownerName), 'ownerReferences', pointerOf(reference)));
  }
  // Controllers copy labels and annotations to the objects that they create.
  if (found.length > 0) return found;

  const release = text(annotations, HELM_NAME);
  if (release) found.push(annotated(entityId('Release', text(annotations, HELM_NAMESPACE) ?? namespace, release), HELM_NAME));
  const [application, type, path] = text(annotations, ARGO_TRACKING)?.split(':') ?? [];
  if (application && type?.endsWith(`/${kind}`) && path?.endsWith(`/${name}`))
    found.push(annotated(entityId(ARGO_APPLICATION, undefined, application.replace(/^.*_/, '')), ARGO_TRACKING));
  if (!labels) return found;

  for (const [key, namespaceKey, ownerKind] of OWNER_LABELS) {
    const value = text(labels, key);
    if (value) found.push(labelled(entityId(ownerKind, namespaceKey && text(labels, namespaceKey), value), key));
  }
  const manager = text(labels, 'app.kubernetes.io/managed-by') ?? text(labels, 'heritage');
  const instance = ['app.kubernetes.io/instance', 'release'].find((key) => text(labels, key));
  // `helm template` writes these labels too, so the release may not exist.
  if (!release && manager === 'Helm' && instance && namespace !== undefined)
    found.push({ ...labelled(entityId('Release', namespace, text(labels, instance)!), instance), inferred: true });
  const addon = findResult(addonFinders(), (find) => labels && find(labels.value, name));
  if (addon) found.push({ ...labelled(`Addon ${addon.name}`, addon.label), ...(addon.inferred && { inferred: true }) });
  if (!addon?.inferred && text(labels, ADDON_MODE)) found.push({ ...labelled(`Addon ${name}`, ADDON_MODE), inferred: true });
  return found;
}

const generates = (target: string, via: string): Reference => ({ ...owner(target, via, '/spec'), reverse: true });

/** The release is named `[targetNamespace-]name` by default (fluxcd/helm-controller `docs/spec/v2/helmreleases.md`). */
const helmReleaseDetails: DetailReader = (object, namespace, name) => {
  const spec = child(object, 'spec');
  const target = text(spec, 'targetNamespace');
  const release = text(spec, 'releaseName') ?? (target ? `${target}-${name}` : name);
  return { references: [generates(entityId('Release', target ?? namespace, release), 'installed by Flux')] };
};

const generatorDetails =
  ({ secrets }: LinkedKind): DetailReader =>
  ({ value }, namespace, ownName) => ({
    references: (secrets?.(recordAt(value, 'spec'), ownName) ?? []).map(({ name, outlives }) => ({
      ...generates(entityId('Secret', namespace, name), 'generated Secret'),
      ...(outlives && { optional: true }),
    })),
  });

function kindsOfRow(row: LinkedKind): Kind[] {
  const { group, kind, clusterScoped, secrets } = row;
  if (clusterScoped) return [{ group, kind, clusterScoped, details: nameOnly }];
  return secrets ? [{ group, kind, details: generatorDetails(row) }] : [];
}

/** The custom resources that deploy or generate other objects. */
export const generatorKinds = (): Kind[] => [
  {
    group: 'helm.toolkit.fluxcd.io',
    kind: 'HelmRelease',
    plural: 'helmreleases',
    fields: { spec: { ...whole('releaseName targetNamespace interval suspend'), driftDetection: whole('mode') } },
    supplementary: true,
    details: helmReleaseDetails,
  },
  { group: 'argoproj.io', kind: 'Application', details: nameOnly, clusterScoped: true },
  ...[...linkedKinds().values()].flatMap(kindsOfRow),
];
