/** What `kubectl label` makes of the labels of a pod. test/lab/selectors.test.ts compares this with kubectl. */
import type { PodLabelEdit } from '../model/cluster-edit.js';
import { omit } from '../model/values.js';
import { labelValue, matchesSelectorString } from './selector.js';
import { type LabelMap } from '../model/cluster-object.js';

interface NamedPod {
  readonly name: string;
  readonly namespace: string | undefined;
}

/** Without `--overwrite`, kubectl leaves a pod alone if it has another value for one of the labels. */
export function labelsAfter(edit: PodLabelEdit, { name, namespace = 'default' }: NamedPod, labels: LabelMap): LabelMap {
  const isNamed = edit.names.length === 0 || edit.names.includes(name);
  if (namespace !== edit.namespace || !isNamed || !matchesSelectorString(labels, edit.selector)) return labels;
  const conflicts = Object.entries(edit.added).some(([key, value]) => (labelValue(labels, key) ?? value) !== value);
  return conflicts && !edit.overwrites ? labels : { ...omit(labels, edit.removed), ...edit.added };
}

export const selectorText = (selector: LabelMap = {}): string =>
  Object.entries(selector)
    .map(([key, value]) => `${key}=${value}`)
    .join(',');
