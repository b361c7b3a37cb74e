/** Records the changes of the EndpointSlices. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Cluster } from './cluster.js';
import { pathOf } from './deploy.js';
import type { EndpointEvent } from './records.js';

interface Slice {
  readonly metadata: { labels: Record<string, string> };
  readonly endpoints?: { targetRef: { name: string; uid: string }; nodeName: string; conditions: Record<string, boolean> }[] | null;
}

/** Returns a function that ends the watch and gives the events. */
export function watchEndpoints(cluster: Cluster) {
  const path = `${pathOf('discovery.k8s.io/v1', 'EndpointSlice')}?watch=1&resourceVersion=0`;
  const watch = spawn('kubectl', ['--kubeconfig', cluster.kubeconfig, 'get', '--raw', path], { stdio: ['ignore', 'pipe', 'inherit'] });
  const events: EndpointEvent[] = [];
  createInterface(watch.stdout).on('line', (line) => {
    const slice: Slice = JSON.parse(line).object;
    const endpoints = (slice.endpoints ?? []).map(({ targetRef, nodeName, conditions: { ready, serving, terminating } }) => ({
      pod: targetRef.name,
      uid: targetRef.uid,
      node: nodeName,
      ready,
      serving,
      terminating,
    }));
    events.push({ at: Date.now(), workload: slice.metadata.labels['kubernetes.io/service-name'], endpoints });
  });
  return () => {
    watch.kill();
    return events;
  };
}
