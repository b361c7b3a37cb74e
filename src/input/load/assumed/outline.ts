/** What a runbook shows of its cluster. Everything else is filled in with typical values. */
import type { Platform } from '../../../kubernetes/platforms/platform.js';
import type { HostRole, ListedHost } from '../../runbooks/runbook.js';

export interface Host extends ListedHost {
  readonly role: HostRole;
}

export interface NamedWorkload {
  readonly namespace: string;
  readonly kind: string;
  readonly name: string;
}

export interface Outline {
  readonly platform: Platform | undefined;
  readonly versions: { readonly controlPlane: string; readonly workers: string };
  /** The product of the load balancer, if the runbook names one. */
  readonly vendor: string | undefined;
  readonly hosts: readonly Host[];
  readonly workloads: readonly NamedWorkload[];
}

export const hostsWithRole = <T extends ListedHost>(hosts: readonly T[], role: HostRole): T[] => hosts.filter((host) => host.role === role);

export const isNode = ({ role }: ListedHost): boolean => role === 'control-plane' || role === 'worker';
