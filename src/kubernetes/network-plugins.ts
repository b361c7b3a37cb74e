import { lazy } from '../model/memoize.js';
import { fromPlatforms } from './platforms/names.js';

export interface NetworkPlugin {
  /** Its name in an inventory. */
  readonly name: string;
  /** The DaemonSets of its node agents. */
  readonly agents: readonly string[];
  /** Matches its images, manifests and charts. */
  readonly word: RegExp;
}

export const networkPlugins = lazy((): readonly NetworkPlugin[] =>
  [
    { name: 'calico', agents: ['calico-node', 'canal'], word: /calico|tigera|canal/i },
    { name: 'cilium', agents: ['cilium'], word: /cilium/i },
    { name: 'flannel', agents: ['kube-flannel', 'kube-flannel-ds'], word: /flannel/i },
    { name: 'weave', agents: ['weave-net'], word: /weave/i },
    { name: 'antrea', agents: ['antrea-agent'], word: /antrea/i },
    { name: 'kube-router', agents: ['kube-router'], word: /kube-router/i },
    { name: 'amazon-vpc-cni', agents: ['aws-node'], word: /aws-node|vpc-cni/i },
    { name: 'kube-ovn', agents: ['kube-ovn-cni'], word: /kube-ovn/i },
    { name: 'ovn-kubernetes', agents: ['ovnkube-node'], word: /ovn-?kube/i },
  ].map((plugin) => ({ ...plugin, agents: [...plugin.agents, ...fromPlatforms(({ networkAgents }) => networkAgents?.[plugin.name])] })),
);

export const networkPluginNamedIn = (text: string | undefined): NetworkPlugin | undefined =>
  networkPlugins().find(({ word }) => word.test(text ?? ''));
