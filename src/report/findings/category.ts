import type { Category } from '../../engine/decision/category.js';
import { type Group, inReadingOrder, type ReportEntry } from './grouping.js';

export const CATEGORY_TITLES: Readonly<Record<Category, string>> = {
  input: 'Input problems',
  broken: 'Already broken (not caused by the plan)',
  impact: 'Predicted impact',
  advice: 'Advice (known risks, not predicted by the simulation)',
};

/** The findings that get a heading and count in the verdict, apart from `Group.broken` and including causes that are more severe than their outage. */
export function entriesOf(group: Group): ReportEntry[] {
  const { outages, unknown, others } = group;
  const causes = new Set(outages.flatMap(({ severeCauses }) => severeCauses));
  return inReadingOrder({ ...group, others: [...causes, ...others, ...unknown.filter(({ severity }) => severity !== 'info')] });
}
