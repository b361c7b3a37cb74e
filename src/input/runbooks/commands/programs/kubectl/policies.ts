/** kubectl commands that set the limit of a PodDisruptionBudget, or the failure policy of a webhook. */
import type { PolicyChange } from '../../../../../model/effects.js';
import { isRecord, jsonOrUndefined } from '../../../../../model/values.js';
import type { Arguments } from '../../flags.js';
import { described, type Reading, type Subcommand } from '../../program.js';
import { objectsOf } from './objects.js';

const BUDGET = /^(?:pdb|poddisruptionbudgets?)(?:\.policy)?$/i;
const WEBHOOKS = /^(validating|mutating)webhookconfigurations?$/i;

const isLimit = (value: unknown): boolean => (typeof value === 'number' ? /^\d+$/ : /^(?:\d\d?|100)%$/).test(String(value));
const hasOnly = (value: unknown, ...keys: string[]): value is Record<string, unknown> =>
  isRecord(value) && Object.keys(value).every((key) => keys.includes(key));

export const createBudget: Subcommand = {
  modelled: 'selector= min-available= max-unavailable=',
  read({ operands: [name, ...others], value, unknown }): Reading {
    const limitOf = (flag: string): unknown => jsonOrUndefined(value(flag) ?? 'null') ?? value(flag) ?? null;
    const limits = { minAvailable: limitOf('min-available'), maxUnavailable: limitOf('max-unavailable') };
    const selector = value('selector');
    const reading = { ...described('creates an object', false), immediate: true };
    if (name === undefined || !selector || others.length + unknown.length > 0 || !areLimits(limits)) return reading;
    return { ...reading, policy: { kind: 'budget', name, namespace: value('namespace'), selector, limits } };
  },
};

const areLimits = (spec: unknown): spec is Record<string, unknown> =>
  hasOnly(spec, 'minAvailable', 'maxUnavailable') && Object.values(spec).every((limit) => limit === null || isLimit(limit));

/** Undefined if the patch changes anything else. */
export function patchedPolicy({ operands, value, unknown }: Arguments): PolicyChange | undefined {
  const [object, ...others] = objectsOf(operands).named;
  const body = jsonOrUndefined(value('patch') ?? '');
  const type = value('type') ?? 'strategic';
  if (!object || others.length + unknown.length > 0 || type === 'json') return undefined;
  if (BUDGET.test(object.kind) && hasOnly(body, 'spec') && areLimits(body['spec']))
    return { kind: 'budget', name: object.name, namespace: value('namespace'), limits: body['spec'] };
  const phase = WEBHOOKS.exec(object.kind)?.[1]?.toLowerCase();
  // Only a strategic merge patch keeps the other webhooks and fields.
  const [webhook, ...more] = type === 'strategic' && hasOnly(body, 'webhooks') && Array.isArray(body['webhooks']) ? body['webhooks'] : [];
  if (phase === undefined || more.length > 0 || !hasOnly(webhook, 'name', 'failurePolicy')) return undefined;
  const { name, failurePolicy } = webhook;
  return failurePolicy === 'Ignore' || failurePolicy === 'Fail' ? { kind: 'webhook', name: String(name), phase, failurePolicy } : undefined;
}
