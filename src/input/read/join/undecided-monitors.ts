import { verdictOf } from '../../../kubernetes/balancers/monitor-verdict.js';
import { forMember, judgesOf, monitorsOf } from '../../../kubernetes/balancers/monitors.js';
import type { LoadBalancer } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { Unsimulated } from '../balancers/unsimulated.js';

const EFFECT = 'premortem cannot tell whether it rejects a failing API server, and assumes that it does not';

/** The expected responses that cannot be evaluated, or that a healthy API server would not satisfy either. */
export function undecidedMonitors(balancer: LoadBalancer): Unsimulated[] {
  const members = balancer.members?.filter(({ monitor }) => monitor !== undefined) ?? [];
  return [undefined, ...members].flatMap((member) =>
    monitorsOf(forMember(balancer, member))
      .filter(({ recv }) => recv !== undefined)
      .filter((monitor) =>
        (['shutting-down', 'etcd-down'] as const).some((fault) => verdictOf(judgesOf(balancer), monitor, fault) === 'unknown'),
      )
      .map(({ recv }) => ({
        setting: `the expected response ${JSON.stringify(recv)}`,
        effect: EFFECT,
        place: placeOf(member ?? balancer, 'monitor'),
      })),
  );
}
