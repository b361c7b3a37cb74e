import type { LoadBalancer } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { REGISTERED_BALANCERS } from '../../registry/balancers.js';
import { generic } from './generic.js';
import type { BalancerTraits } from './traits.js';
import type { BalancerVendor } from './vendor.js';

export const BALANCERS: readonly BalancerVendor[] = [...REGISTERED_BALANCERS, generic];

const BY_NAME = new Map<string | undefined, BalancerVendor>(BALANCERS.map((vendor) => [vendor.name, vendor]));

export const vendorOf = ({ vendor }: Pick<LoadBalancer, 'vendor'>): BalancerVendor => BY_NAME.get(vendor) ?? generic;
export const balancerTraitsOf = memoize((balancer: LoadBalancer): BalancerTraits => vendorOf(balancer).traits(balancer));

/** How the load balancer product of this name is deployed: as a proxy, a VRRP daemon, pods or a managed service. */
export const runsAs = (name: string | undefined): BalancerVendor['runsAs'] => BY_NAME.get(name)?.runsAs;
export const vendorsDeployedAs = (...ways: readonly BalancerVendor['runsAs'][]): string[] =>
  BALANCERS.filter((vendor) => ways.includes(vendor.runsAs)).map(({ name }) => name);

export const APPLIANCES = BALANCERS.flatMap(({ appliance }) => appliance ?? []);
export const VRRP_VENDOR = BALANCERS.find((vendor) => vendor.runsAs === 'vrrp')!;
export const POD_VENDORS = vendorsDeployedAs('pod');
export const BALANCER_SERVICES = vendorsDeployedAs('proxy', 'vrrp');
export const BALANCER_ONLY_SERVICES = BALANCER_SERVICES.filter((name) => !BY_NAME.get(name)!.hasOtherUses);
/** The components that run a balancer or hold its address. Stopping one stops that balancer instance. */
export const BALANCER_PROCESSES = [...BALANCER_SERVICES, ...POD_VENDORS];
export const isBalancer = (component: string | undefined): boolean => BALANCER_PROCESSES.includes(component ?? '');

/** The API load balancers that rely on a host service. Any balancer with several hosts is assumed to rely on the VRRP daemon. */
export const balancersUsingService = (component: string, balancers: readonly LoadBalancer[]): readonly LoadBalancer[] =>
  balancers.filter(
    ({ fronts, vendor, hosts = [] }) =>
      fronts === 'kube-apiserver' && (vendor === component || (runsAs(component) === 'vrrp' && hosts.length > 1)),
  );
