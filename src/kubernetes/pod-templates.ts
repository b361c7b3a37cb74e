/** Settings of pod templates that few workloads have, read from the objects themselves. */
import { type Inventory, type Workload, workloadPath } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { type ResourceRequest, resourcesOf } from '../model/resource.js';
import { type Json, valueAt, valuesAt } from '../model/values.js';

export const AWS_LOAD_BALANCER_CONTROLLER = /\/aws-load-balancer-controller(?:[:@]|$)/;
/** Its flags that replace a query of the instance metadata. */
export const AWS_VPC_FLAG = /^--aws-vpc-(?:id|tags)\b/;

const specValues = (content: unknown, path: string): unknown[] => valuesAt(valueAt(content, 'spec.template.spec'), path);
const isLatest = (image: string): boolean => /(?:(?:^|\/)[^/:@]+|:latest)$/.test(image);

const isNeeded = (content: Json): boolean =>
  specValues(content, 'hostNetwork').includes(true) ||
  specValues(content, 'containers.imagePullPolicy').includes('Always') ||
  specValues(content, 'containers.image').some((image) => isLatest(String(image)) || AWS_LOAD_BALANCER_CONTROLLER.test(String(image)));

export const POD_TEMPLATES: readonly ResourceRequest[] = ['Deployment', 'DaemonSet', 'StatefulSet'].map((kind) => ({
  group: 'apps',
  kind,
  paths: [],
  when: isNeeded,
}));

const templatesOf = memoize((inventory: Inventory): ReadonlyMap<string, Json> => {
  const objects = POD_TEMPLATES.flatMap((kind) => resourcesOf(inventory, kind));
  return new Map(objects.map(({ namespace = '', kind, name, content }) => [`${namespace}/${kind}/${name}`, content]));
});

/** The values at a path of the pod spec; none if the object was not kept. */
export const templateValues = (inventory: Inventory, workload: Workload, path: string): unknown[] =>
  specValues(templatesOf(inventory).get(workloadPath(workload)), path);

export const usesHostNetwork = (inventory: Inventory, workload: Workload): boolean =>
  templateValues(inventory, workload, 'hostNetwork').includes(true);

/** Whether the pull policy of an image is Always, which is the default for `latest`. */
export function pullsAlways(inventory: Inventory, workload: Workload, image: string): boolean {
  const container = templateValues(inventory, workload, 'containers').find((one) => valuesAt(one, 'image').includes(image));
  const [policy] = valuesAt(container, 'imagePullPolicy');
  return policy === undefined ? isLatest(image) : policy === 'Always';
}

export const runsImage = ({ images }: Workload, pattern: RegExp): boolean => images?.some((image) => pattern.test(image)) ?? false;
