import type { ActionStep } from '../model/plan.js';
import type { Site } from '../model/site.js';
import { isAllOfKubernetes } from '../kubernetes/platforms/components.js';
import { byHand, type Command, NODE } from '../kubernetes/platforms/command.js';
import { isManaged, platformCommands } from './platform.js';

/** An upgrade with the platform's own commands, or else by the operator. */
export function upgrade(step: ActionStep, site: Site, node: string): Command[] {
  const { component, to = 'the new version' } = step;
  const title = `Upgrade ${isAllOfKubernetes(component) ? 'Kubernetes' : component} to ${to}${node === '' ? '' : ` on ${NODE}`}`;
  const [, version, build = ''] = /^v?(\d+\.\d+\.\d+)(\+\w+)?$/.exec(to) ?? [];
  const target = isAllOfKubernetes(component) ? 'kubernetes' : component!;
  const own = version === undefined ? undefined : platformCommands(site).upgrade?.({ step, node, title, target, version, build }, site);
  return own ?? [byHand(step, isManaged(site) ? `${title} with your provider, and wait until it has finished` : title)];
}
