import { lazy } from '../model/memoize.js';
import { fromPlatforms } from './platforms/names.js';

export interface NetworkPlugin {
  /** Its name in an inventory. */
  readonly name: string;
  /** The DaemonSets of its node agents. */
  readonly agents: readonly string[];
  /** Matches its images, manifests and charts. */
  readonly word: RegExp;
  /** Set if the plugin puts pods on a Linux bridge. `sets-up`: the plugin loads br_netfilter by itself. */
  readonly bridgeFilter?: 'needs' | 'sets-up';
  /** The plugin turns on IP forwarding by itself. */
  readonly enablesForwarding?: true;
  /** Its Helm chart, if that has neither the name of the plugin nor that of an agent. */
  readonly chart?: string;
  /** Matches the setting, in a manifest or in the values of a chart, with which it serves Services in place of kube-proxy. */
  readonly proxySetting?: RegExp;
}

const PLUGINS: readonly NetworkPlugin[] = [
  // projectcalico/calico `felix/dataplane/linux/int_dataplane.go`, `charts/tigera-operator`, and the guide "Enable the eBPF dataplane"
  {
    name: 'calico',
    agents: ['calico-node', 'canal'],
    word: /calico|tigera|canal/i,
    enablesForwarding: true,
    chart: 'tigera-operator',
    proxySetting: /linuxDataplane\W+BPF/,
  },
  // cilium/cilium `daemon/cmd`, enableIPForwarding, and https://docs.cilium.io/en/stable/network/kubernetes/kubeproxy-free/
  {
    name: 'cilium',
    agents: ['cilium'],
    word: /cilium/i,
    enablesForwarding: true,
    proxySetting: /kube-?proxy-?replacement\W+(?:true|strict)/i,
  },
  // flannel-io/flannel `main.go`. It delegates to the bridge plugin (containernetworking/plugins `plugins/main/bridge`, enableIPForward).
  { name: 'flannel', agents: ['kube-flannel', 'kube-flannel-ds'], word: /flannel/i, bridgeFilter: 'needs', enablesForwarding: true },
  { name: 'weave', agents: ['weave-net'], word: /weave/i },
  { name: 'antrea', agents: ['antrea-agent'], word: /antrea/i },
  // cloudnativelabs/kube-router `pkg/controllers/routing/network_routes_controller.go`. It also uses the bridge plugin.
  {
    name: 'kube-router',
    agents: ['kube-router'],
    word: /kube-router/i,
    bridgeFilter: 'sets-up',
    enablesForwarding: true,
    proxySetting: /--run-service-proxy(?!=false)/,
  },
  // aws/amazon-vpc-cni-k8s `charts/aws-vpc-cni`
  { name: 'amazon-vpc-cni', agents: ['aws-node'], word: /aws-node|vpc-cni/i, chart: 'aws-vpc-cni' },
  { name: 'kube-ovn', agents: ['kube-ovn-cni'], word: /kube-ovn/i },
  { name: 'ovn-kubernetes', agents: ['ovnkube-node'], word: /ovn-?kube/i },
];

export const networkPlugins = lazy((): readonly NetworkPlugin[] =>
  PLUGINS.map((plugin) => ({
    ...plugin,
    agents: [...plugin.agents, ...fromPlatforms(({ networkAgents }) => networkAgents?.[plugin.name])],
  })),
);

export const networkPluginNamedIn = (text: string | undefined): NetworkPlugin | undefined =>
  networkPlugins().find(({ word }) => word.test(text ?? ''));
