/** A cluster that stands for all that an ApplicationSet selects is named by that selector. Entries store the name, and people read this. */
import { list } from '../../model/list.js';

function requirementInWords(requirement: string): string {
  const [, key, operator = '', values = ''] = /^([^\s=]+)(=| \w+ ?)(.*)$/.exec(requirement) ?? [];
  const alternatives = values.replaceAll('|', ' or ');
  switch (operator.trim()) {
    case '=':
    case 'In':
      return `${key} is ${alternatives || 'empty'}`;
    case 'NotIn':
      return `${key} is not ${alternatives}`;
    case 'Exists':
      return `${key} is set`;
    case 'DoesNotExist':
      return `${key} is not set`;
    default:
      return requirement;
  }
}

/** `every cluster whose label size is large` for `every cluster with size=large`. */
export function clusterInWords(name: string): string {
  const [, clusters, selector] = /^(every cluster.*?) with (.+)$/.exec(name) ?? [];
  return selector === undefined ? name : `${clusters} whose label ${list(selector.split(',').map(requirementInWords))}`;
}
