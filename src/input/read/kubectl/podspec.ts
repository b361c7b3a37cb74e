import { unsealMethods } from '../../../kubernetes/addons/installations.js';
import type { Toleration } from '../../../kubernetes/scheduler/filters/taint-toleration.js';
import { schedulingOf } from './scheduling.js';
import type { Workload } from '../../../model/inventory.js';
import { child, childAt, children, type Cursor, integer, list, strings, text, word } from '../../../model/cursor.js';
import { requestsOf } from './requests.js';
import { hostPortsOf, hasInterPodAffinity, nodeSkewOf, spreadingOf, zoneSpreadingOf } from './spreading.js';
import { preStopSecondsOf } from './pre-stop.js';
import { known, unlessEmpty } from '../draft.js';

/** What a pod's spec, or a workload's template, says of where its pods may run and what ties them there. */
export type PodFacts = Pick<
  Workload,
  | 'images'
  | 'tolerations'
  | 'nodeSelector'
  | 'requiredLabels'
  | 'nodeAffinity'
  | 'requests'
  | 'priority'
  | 'volumes'
  | 'spreading'
  | 'hostPorts'
  | 'nodeSkew'
  | 'zoneSpreading'
  | 'mindsOthers'
  | 'scheduling'
  | 'terminationGracePeriodSeconds'
  | 'preStopSeconds'
  | 'minStartSeconds'
  | 'execProbeTimeout'
  | 'unsealedBy'
>;

/** Volumes that hold nothing of their own: a pod that moves gets them again. */
const WEIGHTLESS = new Set(['configMap', 'secret', 'projected', 'downwardAPI', 'image']);

export function podFacts(spec: Cursor, labels: Readonly<Record<string, string>> | undefined): PodFacts {
  const nodeAffinity = nodeSelectorTermsOf(childAt(spec, 'affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution'));
  const hostPorts = unlessEmpty(hostPortsOf(spec));
  return known<PodFacts>({
    images: children(spec, 'containers').flatMap((container) => text(container, 'image') ?? []),
    tolerations: tolerationsOf(spec),
    nodeSelector: strings(spec, 'nodeSelector'),
    requiredLabels: unlessEmpty(requiredOf(nodeAffinity)),
    nodeAffinity: unlessEmpty(nodeAffinity),
    requests: requestsOf(spec),
    priority: priorityOf(spec),
    volumes: volumesOf(spec),
    spreading: hostPorts ? 'required' : spreadingOf(spec, labels),
    hostPorts,
    nodeSkew: nodeSkewOf(spec, labels),
    zoneSpreading: zoneSpreadingOf(spec, labels),
    scheduling: schedulingOf(spec),
    mindsOthers: hasInterPodAffinity(spec, labels) || undefined,
    terminationGracePeriodSeconds: integer(spec, 'terminationGracePeriodSeconds'),
    execProbeTimeout: execProbeTimeoutOf(spec),
    preStopSeconds: preStopSecondsOf(spec) || undefined,
    minStartSeconds: minStartSecondsOf(spec) || undefined,
    unsealedBy: unsealMethods()
      .map(({ unsealedBy }) => unsealedBy(spec))
      .find(Boolean),
  });
}

function probesOf(spec: Cursor, names: readonly string[]): Cursor[] {
  const probes: (Cursor | undefined)[] = [];
  for (const container of children(spec, 'containers')) for (const name of names) probes.push(child(container, name));
  return probes.filter((probe) => probe !== undefined);
}

/** Both delays count from the start of the container. */
const minStartSecondsOf = (spec: Cursor): number =>
  Math.max(0, ...probesOf(spec, ['readinessProbe', 'startupProbe']).map((probe) => integer(probe, 'initialDelaySeconds') ?? 0));

/** The shortest timeout of the probes that run a command. The default is 1 s (kubernetes `pkg/apis/core/v1/defaults.go`). */
function execProbeTimeoutOf(spec: Cursor): number | undefined {
  const probes = probesOf(spec, ['livenessProbe', 'readinessProbe', 'startupProbe']).filter(({ value }) => value.exec !== undefined);
  return probes.length === 0 ? undefined : Math.min(...probes.map((probe) => integer(probe, 'timeoutSeconds') ?? 1));
}

/** The classes that every cluster has (kubernetes `pkg/apis/scheduling/types.go`); of others only a pod says the number. */
const CLASSES: Readonly<Record<string, number>> = { 'system-cluster-critical': 2_000_000_000, 'system-node-critical': 2_000_001_000 };

function priorityOf({ value: { priority, priorityClassName } }: Cursor): number | undefined {
  if (typeof priority === 'number') return priority === 0 ? undefined : priority;
  return typeof priorityClassName === 'string' ? CLASSES[priorityClassName] : undefined;
}

type Affinity = NonNullable<Workload['nodeAffinity']>;

const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt'] satisfies Affinity[number][number]['operator'][];
/** Those that a node without the label does not satisfy. */
const ASKS: ReadonlySet<string> = new Set(['Exists', 'In', 'Gt', 'Lt']);

/** The terms of a NodeSelector of the API, one of which a node has to satisfy. An empty term matches no node. */
export function nodeSelectorTermsOf(required: Cursor | undefined): Affinity {
  const terms = children(required, 'nodeSelectorTerms').map((term) =>
    [...children(term, 'matchExpressions'), ...children(term, 'matchFields')].flatMap((expression): Affinity[number] => {
      const key = text(expression, 'key');
      const operator = word(expression, 'operator', OPERATORS);
      if (key === undefined || operator === undefined) return [];
      const values = list(expression, 'values').map(String);
      return [{ key, operator, ...(values.length > 0 && { values }) }];
    }),
  );
  return terms.filter((term) => term.length > 0);
}

/** The labels that every term of a required node affinity asks for. */
function requiredOf(affinity: Affinity): string[] {
  const terms = affinity.map((term) => term.flatMap(({ key, operator }) => (ASKS.has(operator) && key !== 'metadata.name' ? [key] : [])));
  return [...new Set(terms[0])].filter((key) => terms.every((keys) => keys.includes(key)));
}

export const tolerationsOf = (spec: Cursor): Toleration[] =>
  children(spec, 'tolerations').map((toleration) => {
    const operator = text(toleration, 'operator');
    return known<Toleration>({
      key: text(toleration, 'key'),
      operator: (['Exists', 'Equal', 'Gt', 'Lt'] as const).find((name) => name === operator),
      value: text(toleration, 'value'),
      effect: text(toleration, 'effect'),
      tolerationSeconds: integer(toleration, 'tolerationSeconds'),
    });
  });

export function volumesOf(spec: Cursor): NonNullable<Workload['volumes']> {
  if (list(spec, 'volumes').length === 0) return [];
  return children(spec, 'volumes').flatMap((volume) => {
    const type = Object.keys(volume.value).find((key) => key !== 'name' && volume.value[key] !== null);
    const name = text(volume, 'name');
    if (type === undefined || WEIGHTLESS.has(type)) return [];
    return [{ type, ...(name !== undefined && { name }) }];
  });
}
