import { giveUp, joinLines } from '../text/evaluation.js';
import { OMITTED_LINES } from '../text/fields.js';
import { type Listed, listNodes } from './objects.js';
import type { ClusterView } from './view.js';

function describe({ name, labels = {}, details }: Listed): string {
  const { columns, wide } = details();
  return joinLines([
    `Name:               ${name}`,
    `Roles:              ${columns['ROLES']}`,
    ...Object.entries(labels).map((label, index) => (index === 0 ? 'Labels:' : '').padEnd(20) + label.join('=')),
    `Unschedulable:      ${columns['STATUS']!.includes('SchedulingDisabled')}`,
    `  InternalIP:  ${wide!['INTERNAL-IP']}`,
    `  Hostname:    ${name}`,
  ]);
}

/** The lines of `kubectl describe node` that give names, roles and addresses. */
export function describeNodes([, kind = '', ...names]: readonly string[], view: ClusterView): string {
  if (!/^(?:no|nodes?)$/.test(kind)) giveUp();
  return listNodes(view, names)
    .map((node) => describe(node) + OMITTED_LINES)
    .join('');
}
