/** The objects that deploy others. Judging an edit needs them, and must not load the renderers. */
import { type DesiredObject, isKind } from '../input/read/desired-object.js';
import { type Json, listAt, textAt, valueAt, isRecord } from '../model/values.js';

export const isApplication = (object: DesiredObject): boolean => isKind(object, 'argoproj.io', 'Application');

export const isApplicationSet = (object: DesiredObject): boolean => isKind(object, 'argoproj.io', 'ApplicationSet');

export const isFluxKustomization = (object: DesiredObject): boolean => isKind(object, 'kustomize.toolkit.fluxcd.io', 'Kustomization');

export const isHelmRelease = (object: DesiredObject): boolean => isKind(object, 'helm.toolkit.fluxcd.io', 'HelmRelease');

export const isHelmChart = (object: DesiredObject): boolean => isKind(object, 'helm.cattle.io', 'HelmChart');

export const isDeployer = (object: DesiredObject): boolean =>
  isFluxKustomization(object) || isHelmRelease(object) || isApplication(object) || isApplicationSet(object) || isHelmChart(object);

export function sourcesOf({ value }: Pick<DesiredObject, 'value'>): Json[] {
  const sources = listAt(value, 'spec.sources');
  return (sources.length > 0 ? sources : [valueAt(value, 'spec.sourceHydrator.drySource') ?? valueAt(value, 'spec.source')]).filter(
    isRecord,
  );
}

/** The cluster that an Application deploys to, unless it is the one that Argo CD runs in. */
export function destinationOf({ value }: DesiredObject): string | undefined {
  const destination = textAt(value, 'spec.destination.name') ?? textAt(value, 'spec.destination.server')?.replace(/^https?:\/\/|\/$/g, '');
  return destination === 'in-cluster' || destination?.startsWith('kubernetes.default') ? undefined : destination;
}
