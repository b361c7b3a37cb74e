/**
 * Which nodes a patch of a NodePool makes drift: areStaticFieldsDrifted and areRequirementsDrifted of kubernetes-sigs/karpenter v1.14.1.
 */
import type { Node } from '../../../model/inventory.js';
import type { Resource } from '../../../model/resource.js';
import { recordOf, textAt, valueAtKeys, valuesAt } from '../../../model/values.js';
import { openText } from '../../../source/open.js';
import { BUDGETS, failsRequirements, REQUIREMENTS } from './node-pool.js';

const POINTER = `/${REQUIREMENTS.replaceAll('.', '/')}`;

/** Applies an add, replace or remove operation of RFC 6902. Returns whether it could. */
function apply(root: unknown, keys: readonly string[], operation: unknown): boolean {
  const parent = valueAtKeys(root, keys.slice(0, -1)) as Record<string, unknown> | undefined;
  const { op, value } = operation as { readonly op?: unknown; readonly value?: unknown };
  const key = keys.at(-1)!;
  if (typeof parent !== 'object' || parent === null || !['add', 'replace', 'remove'].includes(String(op))) return false;
  if (!Array.isArray(parent)) {
    Object.defineProperty(parent, key, { value, enumerable: true, configurable: true });
    return true;
  }
  const index = key === '-' ? parent.length : Number(key);
  if (!(index <= parent.length)) return false;
  parent.splice(index, op === 'add' ? 0 : 1, ...(op === 'remove' ? [] : [value]));
  return true;
}

/** The requirements after a patch that changes nothing else in the template; undefined for any other patch. */
function patchedRequirements(pool: Resource | undefined, patch: unknown): unknown[] | undefined {
  if (!Array.isArray(patch)) {
    const keysAt = (path: string): string => Object.keys(valuesAt(patch, path)[0] ?? {}).join();
    return keysAt('spec.template') === 'spec' && keysAt('spec.template.spec') === 'requirements'
      ? valuesAt(patch, REQUIREMENTS)
      : undefined;
  }
  const current = valuesAt(pool?.content, REQUIREMENTS);
  // Without them, appended requirements can still be checked: the nodes meet the others already.
  const root = { list: structuredClone(current) };
  for (const operation of patch) {
    const path = textAt(operation, 'path') ?? '';
    if (/^\/spec\/(?!template(?:\/|$))/.test(path)) continue;
    const keys = ['list', ...path.slice(POINTER.length).split('/').slice(1)];
    if (!`${path}/`.startsWith(`${POINTER}/`) || !apply(root, keys, operation)) return undefined;
  }
  return valuesAt(root, 'list');
}

/** The patch in place of the NodePool, if the patch replaces the disruption budgets. */
export function patchedBudgets(patch: string | undefined): Pick<Resource, 'content'> | undefined {
  const content = recordOf(openText('patch.yaml', patch ?? '').documents[0]);
  return valuesAt(content, BUDGETS).length > 0 ? { content } : undefined;
}

/** A change of requirements drifts only the nodes whose labels no longer meet them. Any other change of the template drifts all. */
export function driftsAfter(pool: Resource | undefined, patch: string | undefined): (node: Node) => boolean {
  const { documents, problems } = openText('patch.yaml', patch ?? '');
  return failsRequirements(problems.length === 0 ? patchedRequirements(pool, documents[0]) : undefined);
}
