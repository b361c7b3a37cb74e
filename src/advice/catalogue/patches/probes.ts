/** A readiness probe that invents nothing: it connects to the port to which a Service sends the requests. */
import { serviceId } from '../../../kubernetes/dependencies/entity.js';
import { isPassivePort } from '../../../kubernetes/dependencies/port-use.js';
import { servingOf } from '../../../kubernetes/serving.js';
import type { Container } from '../../../model/cluster-object.js';
import { list } from '../../../model/list.js';
import type { Refusal, Target, TemplatePart } from './step.js';

/** The project's own choice. With the default of 10, a new pod could wait that long for its first requests. */
const PERIOD_SECONDS = 2;

export const NEEDS_PROBE = 'needs a readinessProbe, without which a budget does not protect it';

/** Undefined if the workload needs no probe. */
export function readinessProbes({ inventory, workload }: Target): TemplatePart | Refusal | undefined {
  const serving = servingOf(inventory, workload);
  if (!serving?.lacksProbe) return undefined;
  const targets = serving.services
    .flatMap((service) => inventory.objects?.get(serviceId(service))?.ports ?? [])
    .filter((port) => port.protocol === 'TCP' && !isPassivePort(port))
    .map(({ port, targetPort = port }) => targetPort);
  const declaredBy = ({ ports }: Container): number | undefined =>
    targets.flatMap((target) => ports.filter(({ name, port, protocol }) => protocol === 'TCP' && [name, port].includes(target)))[0]?.port;
  const unprobed = serving.containers.filter(({ isProbed }) => !isProbed);
  // The containers of a pod share their ports, so any of them can probe one that none declares.
  const probes = unprobed.some(declaredBy)
    ? unprobed.map((container) => ({ name: container.name, port: declaredBy(container) }))
    : [{ name: unprobed[0]!.name, port: targets.find((target) => typeof target === 'number') }];
  if (probes.some(({ port }) => port === undefined)) return { reason: 'no Service names a TCP port of its containers' };
  return {
    summary: `add a readinessProbe on TCP port ${list(probes.map(({ port }) => `${port}`))}`,
    spec: {
      containers: probes.map(({ name, port }) => ({ name, readinessProbe: { tcpSocket: { port }, periodSeconds: PERIOD_SECONDS } })),
    },
    caveats: [`It ${NEEDS_PROBE}. An open port does not prove that it can answer: prefer its health endpoint.`],
  };
}
