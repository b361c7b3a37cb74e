import type { ListedBudget } from '../fragment.js';
import { type Cursor, children, strings, text, texts } from '../../../model/cursor.js';

export type Selector = NonNullable<ListedBudget['selector']>;

export function selectorOf(cursor: Cursor): Selector {
  const matchLabels = strings(cursor, 'matchLabels');
  const matchExpressions = children(cursor, 'matchExpressions').flatMap((expression) => {
    const key = text(expression, 'key');
    const operator = text(expression, 'operator');
    return key === undefined || operator === undefined ? [] : [{ key, operator, values: texts(expression, 'values') }];
  });
  return { ...(matchLabels && { matchLabels }), ...(matchExpressions.length > 0 && { matchExpressions }) };
}
