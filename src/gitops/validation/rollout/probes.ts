/** The ports that the probes of a workload need. */
import { listAt, textAt, valueAt, valuesAt } from '../../../model/values.js';
import { type DesiredObject, isWorkload } from '../../../input/read/desired-object.js';
import { type Need, placeIn } from '../../merge/manifest-needs.js';
import type { MergeSide } from '../../merge/sides.js';

const PROBES = ['readinessProbe', 'startupProbe', 'livenessProbe'];
const LISTS = ['containers', 'initContainers'];

const containersOf = (object: DesiredObject | undefined): unknown[] =>
  LISTS.flatMap((list) => listAt(object?.value, `spec.template.spec.${list}`));
const numbersOf = (containers: readonly unknown[]): unknown[] =>
  containers.flatMap((container) => valuesAt(container, 'ports.containerPort'));
const hasPortName = (container: unknown, name: unknown): boolean => valuesAt(container, 'ports.name').includes(name);

/** Undefined if the probe runs a command, or asks another host. */
function portOf(container: unknown, probe: string): unknown {
  const handler = ['httpGet', 'tcpSocket', 'grpc'].map((name) => valueAt(container, `${probe}.${name}`)).find(Boolean);
  return textAt(handler, 'host') === undefined ? valueAt(handler, 'port') : undefined;
}

/**
 * A container may listen on a port that it does not declare. So a number is missed only if it was declared before, or if the probe had a
 * declared port before, and never if an argument or a variable of the container has it.
 */
function missesNumber(port: number, container: unknown, probe: string, now: DesiredObject, old: DesiredObject | undefined): boolean {
  const [declared, wasDeclared] = [numbersOf(containersOf(now)), numbersOf(containersOf(old))];
  if (declared.length === 0 || declared.some((one) => one === port || typeof one !== 'number')) return false;
  const settings = JSON.stringify(['command', 'args', 'env'].map((key) => valueAt(container, key)));
  if (new RegExp(`(?<!\\d)${port}(?!\\d)`).test(settings)) return false;
  const previous = containersOf(old).find((one) => textAt(one, 'name') === textAt(container, 'name'));
  const previousPort = portOf(previous, probe);
  return (
    wasDeclared.includes(port) ||
    (previousPort !== undefined && (wasDeclared.includes(previousPort) || hasPortName(previous, previousPort)))
  );
}

function problemOf(
  port: string | number,
  container: unknown,
  probe: string,
  now: DesiredObject,
  old: DesiredObject | undefined,
): string | undefined {
  const name = textAt(container, 'name');
  if (typeof port === 'string') return hasPortName(container, port) ? undefined : `container ${name} has no port named ${port}`;
  return missesNumber(port, container, probe, now, old) ? `container ${name} declares no port ${port}` : undefined;
}

/** The kubelet cannot run a probe of a name that its container lacks. The pod never becomes Ready, unless it is the liveness probe. */
export function probeNeeds({ objects }: MergeSide, before: MergeSide): Need[] {
  return [...objects].flatMap(([id, object]) =>
    (isWorkload(object) ? LISTS : []).flatMap((list) =>
      listAt(object.value, `spec.template.spec.${list}`).flatMap((container, index) =>
        PROBES.flatMap((via): Need[] => {
          const port = portOf(container, via);
          if (!Number.isInteger(port) && (typeof port !== 'string' || /^\d*$|\$/.test(port))) return [];
          const [target, isLiveness] = [port as string | number, via === 'livenessProbe'];
          const problem = problemOf(target, container, via, object, before.objects.get(id));
          const basis = typeof target === 'number' || isLiveness ? 'inferred' : 'stated';
          const place = placeIn(object, ['spec', 'template', 'spec', list, index, via]);
          return [
            {
              from: id,
              to: id,
              type: 'reference',
              basis,
              when: isLiveness ? 'run' : 'start',
              via,
              port: target,
              place,
              ...(problem && { problem }),
            },
          ];
        }),
      ),
    ),
  );
}
