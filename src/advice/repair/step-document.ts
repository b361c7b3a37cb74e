import type { Deadline } from '../../model/deadline.js';
import { formatDuration, type Range } from '../../model/duration.js';
import type { ActionStep, EachStep, Step } from '../../model/plan.js';

const time = ({ least, likely, most }: Range): unknown =>
  least === most ? formatDuration(likely) : { least: formatDuration(least), likely: formatDuration(likely), most: formatDuration(most) };

const deadlineDocument = ({ after, gates, skipsNode }: Deadline): unknown => ({
  after: formatDuration(after),
  ...(gates.length > 0 && { gate: gates.length === 1 ? gates[0] : gates }),
  ...(skipsNode && { skipsNode }),
});

/** The fields that are written as they are. */
const PLAIN = [
  'role',
  'mode',
  'component',
  'to',
  'workload',
  'replicas',
  'manifest',
  'set',
  'loadBalancer',
  'instance',
  'member',
  'operation',
  'switches',
  'flags',
  'repeats',
  'command',
  'affects',
  'batch',
  'maxUnavailable',
  'replacement',
  'async',
  'onFailure',
  'cleansUp',
  'apiServer',
] as const;

/** A step as a document, with its fields in the conventional order. It is built from the model, so masked secrets stay masked. */
export function stepDocument(step: Step): Readonly<Record<string, unknown>> {
  if (step.kind !== 'action') {
    const inner = step.steps.map(stepDocument);
    return {
      id: step.id,
      ...(step.kind === 'each' ? { each: eachDocument(step), steps: inner } : { [step.kind]: inner }),
      ...afterwards(step),
    };
  }
  return Object.fromEntries(
    [
      ['id', step.id],
      ['action', step.action],
      ...targets(step),
      ...(step.pods === undefined ? [] : [['pods', step.pods.length === 1 ? step.pods[0] : step.pods]]),
      ...PLAIN.map((field) => [
        field === 'operation' ? operationField(step) : field,
        field === 'operation' ? operationValue(step) : step[field],
      ]),
      ['module', step.module && Object.fromEntries(Object.entries(step.module).map(([limit, ms]) => [limit, formatDuration(ms)]))],
      ['duration', step.duration && time(step.duration)],
      ['continueAfter', step.continueAfter === undefined ? undefined : formatDuration(step.continueAfter)],
      ['delay', step.delay === undefined ? undefined : formatDuration(step.delay)],
      ['deadlines', step.deadlines?.map(deadlineDocument)],
      ['downtime', step.downtime && time(step.downtime)],
      ...Object.entries(afterwards(step)),
      ['rollback', step.rollback],
    ].filter(([, value]) => value !== undefined),
  ) as Readonly<Record<string, unknown>>;
}

export const afterwards = ({ wait, gates }: Step): Readonly<Record<string, unknown>> => ({
  ...(wait && { wait: time(wait) }),
  ...(gates.length > 0 && { gate: gates.length === 1 ? gates[0] : gates }),
});

/** The nodes and batch size of a loop. */
export const eachDocument = ({ nodes: { names, role, labels }, batch, maxUnavailable }: EachStep): Readonly<Record<string, unknown>> => ({
  ...(names.length > 0 && { nodes: names }),
  ...(role !== undefined && { role }),
  ...(labels !== undefined && { labels }),
  batch,
  ...(maxUnavailable !== undefined && { maxUnavailable }),
});

/** `label` and `taint` steps write their operation under a field of that name. */
const operationField = ({ action }: ActionStep): string => (action === 'label' || action === 'taint' ? action : 'operation');

function operationValue({ action, operation }: ActionStep): unknown {
  if ((action !== 'label' && action !== 'taint') || !operation?.startsWith('[')) return operation;
  return JSON.parse(operation) as unknown;
}

function targets({ nodes }: ActionStep): [string, unknown][] {
  if (nodes === undefined) return [];
  const { names, role, labels } = nodes;
  if (role === undefined && labels === undefined) return names.length === 1 ? [['node', names[0]]] : [['nodes', names]];
  return [['nodes', { ...(names.length > 0 && { names }), ...(role !== undefined && { role }), ...(labels !== undefined && { labels }) }]];
}
