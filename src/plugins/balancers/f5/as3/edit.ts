import { milliseconds } from '../../../../model/duration.js';
import type { LoadBalancer } from '../../../../model/inventory.js';

/**
 * A change in the terms of AS3's schema. The declaration is the source of truth (AS3 user guide, "Best Practices"), so its next deployment
 * would undo a tmsh command.
 */
export function declarationEdit(balancer: LoadBalancer, field: string, value: string): string | undefined {
  return balancer.managedBy === 'as3' ? `in the AS3 declaration, ${change(balancer, field, value)}, then deploy it` : undefined;
}

function change(balancer: LoadBalancer, field: string, value: string): string {
  const { name, pool = `of ${name}` } = balancer;
  if (field === 'members') return `add ${value} to the members of the Pool ${pool}`;
  // A balancer whose profile is not in the input gets all of its timers at once.
  if (field === 'tcp')
    return Object.entries(JSON.parse(value) as object)
      .map(([key, one]) => change(balancer, `tcp.${key}`, String(one)))
      .join(', ');
  const [part, property = part] = field.split('.');
  const time = milliseconds(value);
  const setting = `set "${property}": ${time === undefined ? JSON.stringify(value) : time / 1000}`;
  if (part === 'tcp') return `${setting} in a TCP_Profile that the service ${name} uses as its profileTCP`;
  return `${setting} in the ${part === 'monitor' ? 'Monitor of the ' : ''}Pool ${pool}`;
}
