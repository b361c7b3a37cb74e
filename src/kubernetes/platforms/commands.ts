import type { ActionStep } from '../../model/plan.js';
import type { Site } from '../../model/site.js';
import type { Command } from './command.js';

/** The platform-specific commands of generated runbooks. Where one is absent, kubectl, ssh and systemctl are used. */
export interface PlatformCommands {
  /** The value of `Site.platform` that selects these commands. */
  readonly name: string;
  readonly lacksSsh?: true;
  /**
   * The systemd units that run the kubelet and the container runtime: those of the packages, or one for all of them.
   * With `packages`, a self-hosted control plane runs as static Pods with manifests in /etc/kubernetes/manifests.
   * `embedsControlPlane`: the API server, etcd, the controllers and kube-proxy run in its process too. Unknown if absent.
   */
  readonly units?: 'packages' | { readonly server: string; readonly agent: string; readonly embedsControlPlane?: true };
  /** A server answers `/readyz` on localhost without credentials. */
  readonly hasAnonymousReadyz?: boolean;
  /** A kubectl on each server that uses the node's credentials, for a platform that refuses anonymous requests. */
  readonly localKubectl?: string;
  /** etcd runs in Pods named `etcd-NODE`. */
  readonly hasEtcdPods?: true;
  /** etcdctl with its certificate flags, or a wrapper that adds them. */
  readonly etcdctl?: string;
  /** The platform's own command that saves an etcd snapshot on a control-plane node, in place of etcdctl. */
  readonly etcdSnapshot?: string;
  readonly nodeApi?: NodeApi;
  /** One command upgrades the whole cluster. */
  readonly upgradesAtOnce?: true;
  /** The commands of an upgrade step. Undefined if the upgrade is left to the operator. */
  readonly upgrade?: (request: UpgradeRequest, site: Site) => Command[] | undefined;
}

export interface UpgradeRequest {
  readonly step: ActionStep;
  /** The node to upgrade, or empty for the whole cluster. */
  readonly node: string;
  readonly title: string;
  /** The component to upgrade, or `kubernetes` for all components. */
  readonly target: string;
  /** The target version, such as `1.34.3`. */
  readonly version: string;
  /** The build metadata of the version with its plus sign, or empty. */
  readonly build: string;
}

export const etcdctlWithCertificates = (folder: string, ca: string, client: string): string =>
  `etcdctl --cacert=${folder}/${ca}.crt --cert=${folder}/${client}.crt --key=${folder}/${client}.key`;

/** The subcommands that manage a node through an API instead of ssh. Each is appended to `client(address)`, and blocks until done. */
export interface NodeApi {
  readonly program: string;
  /** The option that names the program's configuration file. */
  readonly configOption: string;
  readonly client: (address: string) => string;
  readonly ping: string;
  readonly reboot: string;
  readonly shutdown: string;
  /** The subcommand that controls a component. Undefined if the component is not a service, or the API refuses the verb. */
  readonly service: (component: string, verb: string) => string | undefined;
  readonly etcd: Readonly<Record<'health' | 'snapshot' | 'defrag' | 'leave', string>>;
}
