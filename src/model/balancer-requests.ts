/** What a command asks of a load balancer, in the names that the product uses. */
import type { LoadBalancer } from './inventory.js';

/** The independent switches that take a member out of service. A member serves only while all of them are off. */
export interface MemberSwitches {
  readonly disabled?: boolean;
  readonly offline?: boolean;
  readonly nodeDisabled?: boolean;
  readonly nodeOffline?: boolean;
  readonly weightless?: boolean;
  readonly removed?: boolean;
}

export interface BalancerEndpoint {
  /** A name or an address. */
  readonly host: string;
  readonly port?: number | undefined;
  readonly routeDomain?: string | undefined;
}

export type MemberChange =
  | { readonly kind: 'switch'; readonly switches: MemberSwitches }
  /** A relative weight is a percentage of the configured one. */
  | { readonly kind: 'weight'; readonly weight: number; readonly isRelative: boolean }
  | { readonly kind: 'add' | 'delete-connections' | 'await-up' | 'await-drained' };

export type BalancerChange =
  /** The keys are paths below a load balancer of the inventory. */
  | { readonly kind: 'configure'; readonly settings: Readonly<Record<string, unknown>> }
  | { readonly kind: 'failover'; readonly to?: string | undefined }
  /** Copies the configuration to the other instances. */
  | { readonly kind: 'sync' };

/** An absent selector selects all. */
export type BalancerRequest = (MemberChange | BalancerChange) & {
  readonly pool?: string | undefined;
  readonly virtualAddress?: BalancerEndpoint | undefined;
  readonly member?: BalancerEndpoint | undefined;
};

export interface BalancerCommand {
  readonly vendor: NonNullable<LoadBalancer['vendor']>;
  readonly requests: readonly BalancerRequest[];
  /** The UNIX socket, or the other host, that receives the requests. */
  readonly socket?: string | undefined;
  readonly host?: string | undefined;
}
