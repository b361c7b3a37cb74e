/** What is read of a custom resource whose kind has no reader. */
import { isNamedLikeRoute } from '../../../../kubernetes/unread-routers.js';
import { registered } from '../../../../model/registry.js';
import { stringOf } from '../../../../model/values.js';
import type { DetailReader } from './details.js';

/** This word list and the limit are the project's own. */
const BACKEND_FIELD = /^(?:backend|upstream|route)s?(?:Refs?)?$|^service$/;
const MAX_DEPTH = 8;

function backendWordsIn(value: unknown, isBackend: boolean, depth: number): string[] {
  if (typeof value === 'string') return isBackend ? value.split(/[^a-z\d-]+/) : [];
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) return [];
  return Object.entries(value).flatMap(([key, field]) => backendWordsIn(field, isBackend || BACKEND_FIELD.test(key), depth + 1));
}

export const customResourceDetails: DetailReader = ({ value }) => {
  const backendWords = backendWordsIn(value.spec, isNamedLikeRoute(stringOf(value.kind)), 0);
  const isEvictionPolicy = registered('addons').some(({ evictionAdmission }) => evictionAdmission?.isPolicy?.(value));
  return { ...(backendWords.length > 0 && { backendWords }), ...(isEvictionPolicy && { isEvictionPolicy }) };
};
