import { explore } from '../../src/engine/simulate/explore/explore.js';
import { runToCompletion } from '../../src/engine/simulate/explore/work.js';
import { readPair } from '../properties/generate.js';
import { CHECK } from './api-servers.js';

/**
 * When the simulation says that clients of an API server whose host vanishes have learned it, in the network that `api-servers.ts` builds: the soonest and the latest of all runs, milliseconds; undefined where they
 * do not within `limit`. `node`: their version and settings.
 */
export function predictDetectionRange(
  component: 'kubelet' | 'kube-proxy',
  node: Readonly<Record<string, unknown>>,
  onMarkedDown: 'none' | 'shutdown-sessions',
  limit: number,
): readonly [number, number] | undefined {
  const head = (kind: string) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'lab' } });
  const own = { ...node, kubeletBackend: 'server', kubeProxyBackend: 'server' };
  const balancer = {
    name: 'api',
    fronts: 'kube-apiserver',
    vendor: 'haproxy',
    members: ['server', 'other'],
    timeouts: { client: '1h', server: '1h', connect: '1s' },
  };
  const { inventory, plan } = readPair(
    {
      ...head('ClusterInventory'),
      spec: {
        nodes: [
          { name: 'server', roles: ['control-plane'], ...own },
          { name: 'other', roles: ['control-plane'], ...own },
          { name: 'worker', ...own },
        ],
        loadBalancers: [{ ...balancer, monitor: CHECK, onMarkedDown }],
      },
    },
    {
      ...head('ChangePlan'),
      spec: { inventory: 'inventory.json', steps: [{ id: 'stop', action: 'shutdown', node: 'server', mode: 'abrupt', duration: '0s' }] },
    },
  );
  const times = runToCompletion(explore(inventory, plan, 256)).runs.map(({ failureDetections }) => {
    const first = failureDetections.find((one) => one.component === component && one.backend === 'server' && one.to <= limit);
    return first && first.to - first.from;
  });
  return times.includes(undefined) ? undefined : [Math.min(...(times as number[])), Math.max(...(times as number[]))];
}
