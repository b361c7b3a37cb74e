import { workloadsBehind } from '../../../kubernetes/service-endpoints.js';
import type { Service, Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { relation } from '../relation.js';
import { workloadName } from './cluster.js';

export const serviceName = ({ namespace = 'default', name }: Service): string => `${namespace}/${name}`;

const isRunning = ({ replicas }: Workload): boolean => replicas !== 0;

export const manifestService = relation({
  name: 'manifestService',
  what: 'A Service with a selector, in a namespace where a change edits or deletes a Service or workload. Only diff and lint --gitops --changed-since have rows.',
  example: '!manifestService.served && manifestService.backendState == "deleted"',
  fields: {
    name: { type: 'string', what: 'its namespace and name' },
    served: { type: 'bool', what: 'whether it selects a workload with replicas after the change' },
    backend: { type: 'string', what: 'the first such workload before the change, or empty' },
    backendState: { type: 'string', what: 'what that workload is after the change', words: ['running', 'stopped', 'deleted'] },
    snapshot: { type: 'bool', what: 'whether a snapshot lists the nodes' },
  },
  rows: () => [],
  declaredRows({ inventory: { services, workloads, nodes }, previous }) {
    const replaced = previous.workloads.filter(isRunning);
    const running = workloads.filter(isRunning);
    const earlier = new Map(previous.services.map((service) => [serviceName(service), service]));
    const current = new Map(workloads.map((workload) => [workloadName(workload), workload]));
    const namespaces = new Set([...replaced, ...previous.services].map(({ namespace }) => namespace));
    const affected = services.filter(({ namespace, selector = {} }) => namespaces.has(namespace) && Object.keys(selector).length > 0);
    return affected.map((service) => {
      const oldService = earlier.get(serviceName(service)) ?? service;
      const backend = workloadsBehind(oldService, replaced)[0] ?? workloadsBehind(oldService, running)[0];
      const backendNow = backend && current.get(workloadName(backend));
      const place = placeOf(service, 'selector');
      const backendEvidence = backendNow
        ? [{ place: placeOf(backendNow, isRunning(backendNow) ? 'labels' : 'replicas'), label: 'served the Service' }]
        : [];
      return {
        values: {
          name: serviceName(service),
          served: workloadsBehind(service, running).length > 0,
          backend: backend ? workloadName(backend) : '',
          backendState: backendNow ? (isRunning(backendNow) ? 'running' : 'stopped') : 'deleted',
          snapshot: nodes.length > 0,
        },
        place,
        chain: [{ place, label: 'selects no pod' }, ...backendEvidence],
      };
    });
  },
});
