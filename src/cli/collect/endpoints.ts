/** `/metrics` and the kubelets' `/configz`. Many clusters do not expose them, so a failure is recorded instead of ending the command. */
import { KUBELET } from '../../input/read/kubectl/allow-lists/config-maps.js';
import { pickFields } from '../../kubernetes/kept-fields.js';
import { isRecord, type Json, recordOf } from '../../model/values.js';
import type { KubeletGroup } from '../../input/collect/snapshot.js';
import type { SourceStatus } from '../../input/read/kubectl/snapshot.js';
import { requestedApiOf } from '../../input/read/metrics.js';
import { openText } from '../../source/open.js';
import type { Progress } from '../../model/progress.js';
import { type Kubectl, mapConcurrently, outputOf } from './kubectl.js';

const KUBELET_TIMEOUT = 15_000;
/** If this many kubelets fail before any responds, the others are not tried. */
const MOST_FAILURES = 8;

/**
 * The path in the server's URL, as behind Rancher, unless `kubectl get --raw` adds it itself. Without it, a request could reach another
 * cluster.
 */
export async function getPathPrefix(kubectl: Kubectl): Promise<string> {
  const server = await outputOf(kubectl, ['config', 'view', '--minify', '-o', 'jsonpath={.clusters[0].cluster.server}']);
  const path = typeof server === 'string' ? /^https?:\/\/[^/]+(\/\S*)/.exec(server)?.[1] : undefined;
  const prefix = path?.replace(/\/$/, '');
  if (!prefix) return '';
  const version = await outputOf(kubectl, ['get', '--raw', `${prefix}/version`]);
  return typeof version === 'string' && version.includes('gitVersion') ? prefix : '';
}

/** The deprecated API that a line of `/metrics` reports as requested by a client other than `collect`. */
function deprecatedApiOf(line: string): string | undefined {
  const api = requestedApiOf(line);
  // `collect` requests this API itself. The collected policies show whether it is in use.
  return api?.endsWith('/podsecuritypolicies') ? undefined : api;
}

/** The deprecated APIs that were requested from the API server that responds. */
export async function getRequestedApis(
  kubectl: Kubectl,
  prefix: string,
  serverVersion: string,
): Promise<{ readonly status: SourceStatus; readonly apis?: string[] }> {
  // The metric exists from 1.19: https://www.kubernetes.dev/resources/keps/1693/
  if (Number(/^v?1\.(\d+)/.exec(serverVersion)?.[1]) < 19) return { status: 'not-served' };
  const apis = new Set<string>();
  let partialLine = '';
  let isApiServer = false;
  const consume = (chunk: string): void => {
    const lines = (partialLine + chunk).split('\n');
    partialLine = lines.pop()!;
    for (const line of lines) {
      isApiServer ||= line.startsWith('apiserver_');
      const api = deprecatedApiOf(line);
      if (api !== undefined) apis.add(api);
    }
  };
  const failure = await kubectl(['get', '--raw', `${prefix}/metrics`], consume);
  consume('\n');
  if (failure || !isApiServer) return { status: failure?.status ?? 'failed' };
  return { status: apis.size === 0 ? 'empty' : 'collected', apis: [...apis].sort() };
}

async function getKubelet(kubectl: Kubectl, prefix: string, node: string): Promise<Json | SourceStatus> {
  const path = `${prefix}/api/v1/nodes/${encodeURIComponent(node)}/proxy/configz`;
  const output = await outputOf(kubectl, ['get', '--raw', path], KUBELET_TIMEOUT);
  if (typeof output !== 'string') return output.status;
  const { kubeletconfig } = recordOf(openText('configz.json', output).documents[0]);
  return isRecord(kubeletconfig) ? pickFields(kubeletconfig, KUBELET) : 'failed';
}

/** The running configuration of each node's kubelet, grouped where it is the same. */
export async function getKubelets(
  kubectl: Kubectl,
  prefix: string,
  nodes: readonly string[],
  progress: Progress,
): Promise<{ readonly status: SourceStatus; readonly groups: KubeletGroup[] }> {
  if (nodes.length === 0) return { status: 'skipped', groups: [] };
  const configs = new Map<string, Json>();
  const failures: SourceStatus[] = [];
  await mapConcurrently(nodes, async (node) => {
    if (configs.size === 0 && failures.length >= MOST_FAILURES) return;
    progress.stage(`collecting kubelet configuration (${configs.size + failures.length}/${nodes.length})`);
    const result = await getKubelet(kubectl, prefix, node);
    if (typeof result === 'string') failures.push(result);
    else configs.set(node, result);
  });
  if (configs.size === 0) return { status: failures.includes('forbidden') ? 'forbidden' : 'failed', groups: [] };
  return { status: configs.size < nodes.length ? 'partial' : 'collected', groups: groupByConfig(configs) };
}

function groupByConfig(configs: ReadonlyMap<string, Json>): KubeletGroup[] {
  const groups = new Map<string, KubeletGroup>();
  for (const node of [...configs.keys()].sort()) {
    const config = configs.get(node)!;
    const key = JSON.stringify(config);
    if (!groups.has(key)) groups.set(key, { nodes: [], config });
    groups.get(key)!.nodes.push(node);
  }
  return [...groups.values()];
}
