/** Whether a controller may read a label that no selector names. */
import { apiGroupOf, type DesiredObject, kindOf } from '../../input/read/desired-object.js';
import { splitImage } from '../../kubernetes/image-tags.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { omit, valuesAt } from '../../model/values.js';
import { areaNamedIn, areaOfGroup } from '../areas/names.js';
import type { ClusterChange } from '../clusters.js';
import { textsIn } from '../desired/values.js';
import { podEntryOf } from '../references/links.js';

/** They describe an object to people and tools: https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/ */
export const isDescriptive = (label: string): boolean => /^(?:app\.kubernetes\.io\/|helm\.sh\/chart$|app$)/.test(label);

/** Kubernetes reserves its own prefixes. The others are those of the deployers, and labels that add-ons select by default. */
const OF_CONTROLLERS = /(?:^|\.)(?:kubernetes\.io|(?:x-)?k8s\.io|fluxcd\.io|argoproj\.io|helm\.sh)\/|^(?:k8s-app|release)$/;

/** The name of whoever defines a label: `velero` of `velero.io/exclude`, or `grafana` of `grafana_dashboard`. */
export const ownerOfLabel = (label: string): string =>
  label.includes('/') ? ownerOfDomain(label.split('/')[0]!) : label.split(/[-_.]/)[0]!;

const ownerOfDomain = (domain: string): string => domain.split('.').at(-2) ?? domain;

/** The names of the software in a cluster, by its API groups, images and charts. */
const softwareOf = memoize(({ head, deployers, snapshot }: ClusterChange): ReadonlySet<string> => {
  const objects = [...head.values(), ...(snapshot?.objects ?? [])];
  const images = objects.flatMap((object) => valuesAt(podEntryOf(object)?.value, 'containers.image').map(String));
  const charts = [...deployers.head.values()].flatMap((deployer) => deployer.charts.map(({ chart }) => chart));
  const names = [...[...new Set(images)].map((image) => splitImage(image).repository), ...charts].map((path) => path.split('/').at(-1)!);
  return new Set([...objects.map((object) => ownerOfDomain(apiGroupOf(object))), ...names.flatMap((name) => [name, name.split('-')[0]!])]);
});

/** Whether a setting, a flag or an expression names the label, as `label: tier`, `--filter=tier=gold` and `labels.tier` do. */
const isNamedInSettings = memoizePerKey(({ head }: ClusterChange, label: string): boolean => {
  const spellings = [`${label}=`, `labels.${label}`, `labels."${label}"`, `labels['${label}']`, `labels["${label}"]`];
  const names = (text: string): boolean =>
    spellings.some((spelling) => text.includes(spelling)) || (label.includes('/') && text.includes(label));
  const isSetting = (object: DesiredObject): boolean => {
    const pod = podEntryOf(object)?.value;
    const settings = pod
      ? ['args', 'command', 'env.value'].map((path) => valuesAt(pod, `containers.${path}`))
      : omit(object.value, ['metadata']);
    return (
      [...textsIn(settings)].some(names) || new RegExp(`[lL]abel\\w*":"${label.replaceAll(/\W/g, '.')}"`).test(JSON.stringify(settings))
    );
  };
  return [...head.values()].some((object) => kindOf(object) !== 'CustomResourceDefinition' && isSetting(object));
});

export function mayBeRead(label: string, cluster: ClusterChange): boolean {
  if (isDescriptive(label)) return false;
  if (OF_CONTROLLERS.test(label) || areaNamedIn(label) !== undefined) return true;
  if (label.includes('/') && areaOfGroup(label.split('/')[0]!) !== undefined) return true;
  return softwareOf(cluster).has(ownerOfLabel(label)) || isNamedInSettings(cluster, label);
}
