import type { ResourceRequest } from '../../../model/resource.js';
import type { Rule } from './rule.js';

/** The kinds and fields of Kubernetes objects that rules bind. */
export const resourceRequestsOf = (rules: readonly Rule[]): ResourceRequest[] =>
  rules.flatMap((rule) => rule.for.flatMap(({ relation }) => relation.request ?? []));
