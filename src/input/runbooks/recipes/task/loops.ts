/** The iterations of `for` (go-task/task, variables.go). */
import { isList } from '../../../../model/values.js';
import { hasUnknown } from '../../../../source/shell.js';
import { LIMITS } from '../../context.js';
import { splitWords } from '../../text/evaluation.js';
import { checkKeys, child, entriesOf, type Entry, isPresent, spanOf, textOf } from './document.js';
import { isMapping, show } from './functions.js';
import { referencedValue, variableOf } from './render.js';
import { expanded, type TaskScope } from './variables.js';

function combinations(scope: TaskScope, matrix: Entry): unknown[] {
  const { host } = scope;
  let rows: object[] = [{}];
  for (const [name, entry] of entriesOf(matrix)) {
    const ref = child(entry, 'ref');
    const values = [isPresent(ref) ? referencedValue(scope, textOf(host, ref), () => spanOf(ref)) : entry.value].flat();
    host.spend(rows.length * values.length);
    rows = rows.flatMap((row) => values.map((value) => ({ ...row, [name]: value })));
  }
  return rows;
}

function itemsIn(scope: TaskScope, loop: Entry): readonly unknown[] {
  const { host } = scope;
  if (isList(loop.value)) return expanded(scope, loop) as unknown[];
  if (!isMapping(loop.value)) return host.refuse(spanOf(loop), 'a loop over files is not supported');
  checkKeys(host, loop, /^(?:var|split|as|matrix)$/);
  if (isPresent(child(loop, 'matrix'))) return combinations(scope, child(loop, 'matrix'));
  const value = variableOf(scope, textOf(host, child(loop, 'var')));
  if (isList(value)) return value;
  if (isMapping(value)) return host.refuse(spanOf(loop), 'a loop over a map has no fixed order');
  const text = show(host, value);
  const separator = textOf(host, child(loop, 'split'));
  return separator === '' || hasUnknown(text) ? splitWords(text) : text.split(separator);
}

/** The scope of each iteration of a command or dependency. Without `for`, there is one. An unknown list has one unknown item. */
export function iterationsOf(scope: TaskScope, entry: Entry): TaskScope[] {
  const loop = child(entry, 'for');
  if (!isPresent(loop)) return [scope];
  const items = itemsIn(scope, loop);
  if (items.length > LIMITS.iterations) scope.host.refuse(spanOf(loop), `this loop has more than ${LIMITS.iterations} iterations`);
  scope.host.spend(items.length * (1 + scope.variables.size / 50));
  const name = textOf(scope.host, child(loop, 'as')) || 'ITEM';
  return items.map((item) => ({ ...scope, variables: new Map(scope.variables).set(name, item) }));
}
