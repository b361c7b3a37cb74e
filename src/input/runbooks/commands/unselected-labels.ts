/** A label of a node whose value is known only at run time, such as a date. The value matters only if something selects the label. */
import { hasKnownOwner } from '../../../kubernetes/annotations.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { StepDraft } from '../../../model/step-document.js';
import { hasUnknown } from '../../../source/shell.js';

/** All that may have a selector for nodes. */
const selectingText = memoize(({ workloads, services, loadBalancers, resources, objects }: Inventory): string =>
  JSON.stringify([workloads, services, loadBalancers, resources, [...(objects?.values() ?? [])].filter(({ kind }) => kind !== 'Node')]),
);

export function setsUnselectedLabels({ action, label }: StepDraft, inventory: Inventory): boolean {
  const changes = action === 'label' ? [label ?? []].flat() : [];
  const keys = changes.map((change) => change.replace(/=.*|-$/s, ''));
  const isSelected = (key: string): boolean => hasUnknown(key) || hasKnownOwner(key) || selectingText(inventory).includes(key);
  return changes.some(hasUnknown) && !keys.some(isSelected);
}
