/** What each load balancer declares in its `vendor.ts`. Other code asks for a trait, never for a name. */
import type { LoadBalancer } from '../../model/inventory.js';
import type { SiteBalancer, SiteMember } from '../../model/site.js';
import type { Monitor } from './health-checks.js';
import type { BalancerTraits } from './traits.js';

export interface BalancerVendor {
  /** The `vendor` in an inventory. If `runsAs` is set and not `managed`, also the `component` by which a step stops the balancer. */
  readonly name: NonNullable<LoadBalancer['vendor']>;
  /** Other spellings of the name, in lower case and without separators. */
  readonly aliases?: readonly string[];
  /** The vendor-specific inventory fields that `traits` uses, separated by whitespace. Any other is reported. */
  readonly fields: string;
  readonly traits: (balancer: LoadBalancer) => BalancerTraits;
  /**
   * `proxy`: a service whose address is usually held by VRRP. `vrrp`: the service that holds such an address. `pod`: pods on the
   * control-plane nodes, which elect the holder of the address. `managed`: a cloud provider runs it, and keeps it redundant.
   */
  readonly runsAs?: 'proxy' | 'vrrp' | 'pod' | 'managed';
  /** The service has other common uses, so its name in a runbook does not imply a load balancer. */
  readonly hasOtherUses?: true;
  /** The prefix of the Ansible modules that manage the balancer. */
  readonly ansibleModules?: string;
  /** When rules may rely on the vendor's default health check. Otherwise they need an interval or a timeout. */
  readonly hasCheckDefaults?: 'always' | 'with-monitor';
  /** Whether an HTTP health check accepts every status. */
  readonly acceptsAnyStatus?: (monitor: Monitor) => boolean;
  /** The default of `redispatch`, if the balancer can retry a connection on another member. */
  readonly redispatch?: boolean;
  readonly usesFirstBackupOnly?: true;
  /** A command that shows whether a returning host reclaims the virtual IP. */
  readonly preemptionCommand?: string;
  readonly appliance?: Appliance;
  /** Instructions for changing a member or a setting by hand, where `fix` has no command to print. */
  readonly memberHint?: (pool: string, member: string, operation: string) => string;
  readonly settingHint?: (pool: string, field: string, value: string) => string | undefined;
}

/** A device whose commands run in its own shell, over ssh. */
export interface Appliance {
  readonly maker: string;
  readonly product: string;
  /** The Ansible variable with the appliance's ssh destination. Scripts use the name in upper case. */
  readonly variable: string;
  readonly program: string;
  readonly setMember: (balancer: SiteBalancer, member: SiteMember, operation: string, apiPort: string) => string;
  readonly deleteConnections: (address: string, port: string | number) => string;
  readonly showMembers: (balancer: SiteBalancer) => string;
  /** The commands that change a setting persistently. Undefined for a field without a command. */
  readonly setField: (balancer: SiteBalancer, field: string, value: string) => string[] | undefined;
  readonly addMember: (balancer: SiteBalancer, member: SiteMember, apiPort: string) => string[];
}
