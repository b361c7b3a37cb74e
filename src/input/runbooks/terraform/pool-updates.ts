/** The update of a node pool in place, request by request. A rollout has the settings that the pool has when the request is sent. */
import { scalarAt } from '../../../model/values.js';
import { poolTraitsOf } from '../../../kubernetes/platforms/rollouts.js';
import { attributeOf, readAttributes } from '../../read/pools/settings.js';
import type { StepDocument } from '../../../model/step-document.js';
import type { ResourceChange } from './plan.js';
import { newPool, type PoolSchema, templateOf, writtenTemplate } from './pool-schema.js';
import { changesAny, type Outcome, type Problem, unsimulatedSettings } from './resource.js';
import { isAmong } from './values.js';

const VERSION = /^v?\d+\.\d+(?:\.\d+)?(?:[-+].*)?$/;
export const versionAt = (values: unknown, path: string): string | undefined => VERSION.exec(scalarAt(values, path) ?? '')?.[0];

export const UNKNOWN_VERSION: Problem = {
  severity: 'warning',
  message: 'changes to a version that the plan does not show, so the changes in that version are not checked',
  advice: 'write the version in the configuration',
};

/** A provider applies new labels and taints to the existing nodes. */
function relabelling({ before, after }: ResourceChange, schema: PoolSchema, nodes: readonly string[]): StepDocument[] {
  const [old, next] = [writtenTemplate(before, schema), writtenTemplate(after, schema)];
  const label = [
    ...Object.keys(old.labels).flatMap((key) => (Object.hasOwn(next.labels, key) ? [] : `${key}-`)),
    ...Object.entries(next.labels).flatMap(([key, value]) => (old.labels[key] === value ? [] : `${key}=${value}`)),
  ];
  const [had, have] = [old, next].map(({ taints }) =>
    taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`),
  );
  const taint = [...had!.flatMap((one) => (have!.includes(one) ? [] : `${one}-`)), ...have!.filter((one) => !had!.includes(one))];
  return [
    ...(label.length > 0 ? [{ action: 'label', nodes, label } as const] : []),
    ...(taint.length > 0 ? [{ action: 'taint', nodes, taint } as const] : []),
  ];
}

interface UpdatedPool {
  readonly name: string;
  readonly nodes: readonly string[];
  readonly cluster: ResourceChange | undefined;
  readonly resizing: readonly StepDocument[];
}

/** `change` has no harmless attributes. */
export function updatePool(
  change: ResourceChange,
  schema: PoolSchema,
  { name, nodes, cluster, resizing }: UpdatedPool,
): Required<Pick<Outcome, 'steps' | 'problems'>> {
  const { platform, requests, inherited } = schema;
  const traits = poolTraitsOf(platform);
  function requestOf(path: string): number {
    const index = requests.findIndex((attributes) => isAmong(path, attributes));
    return index < 0 ? requests.length : index;
  }
  const hasExpired = inherited && Date.parse(scalarAt(cluster?.after, inherited.expiry) ?? '') < Date.parse(change.plannedAt ?? '');
  const ownerOf = (path: string): ResourceChange | undefined =>
    inherited && isAmong(path, inherited.block) ? (hasExpired ? undefined : cluster) : change;
  const upgrades = changesAny(change, schema.version);
  const to = upgrades ? versionAt(change.after, schema.version) : undefined;
  const unsimulated = new Set<string>();

  function roll(request: number): StepDocument {
    const holderOf = (path: string): unknown => ownerOf(path)?.[requestOf(path) <= request ? 'after' : 'before'];
    const reading = readAttributes(traits, holderOf);
    const hidden = (traits.settings ?? [])
      .map(attributeOf)
      .filter((path) => ownerOf(path)?.isUnknown(path) && scalarAt(holderOf(path), path) === undefined);
    for (const path of [...reading.unsimulated, ...hidden]) unsimulated.add(path);
    const action: StepDocument =
      to !== undefined && request === requestOf(schema.version) ? { action: 'upgrade', component: 'kubelet', to } : { action: 'replace' };
    const template = templateOf(newPool(change, schema, nodes.length, holderOf));
    return { id: name, ...action, nodes, rollout: { platform, ...reading.options, template } };
  }

  const marks = change.isUnknown(schema.labels) || change.isUnknown(schema.taints) ? [] : relabelling(change, schema, nodes);
  const rolling = change.changed.filter(
    (path) => isAmong(path, `${schema.version} ${schema.rolls}`) && !isAmong(path, `${schema.labels} ${schema.taints}`),
  );
  const steps = [
    ...marks.map((step) => ({ step, request: requestOf(step['action'] === 'label' ? schema.labels : schema.taints) })),
    ...[...new Set(rolling.map(requestOf))].map((request) => ({ step: roll(request), request })),
    ...resizing.map((step) => ({ step, request: requestOf(schema.size) })),
  ];
  return {
    steps: steps.sort((a, b) => a.request - b.request).map(({ step }) => step),
    problems: [...(upgrades && to === undefined ? [UNKNOWN_VERSION] : []), ...unsimulatedSettings([...unsimulated])],
  };
}
